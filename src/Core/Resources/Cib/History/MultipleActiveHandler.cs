namespace Ocf.Resources.Scheduling;

/// <summary>
/// Applies Pacemaker's <c>multiple-active</c> policy to resources that must be unique but run on several nodes. With
/// <c>block</c> the cluster leaves the resource as it is, and with <c>stop_only</c> it stops the resource everywhere.
/// The other values need no change of the state here.
/// </summary>
internal static class MultipleActiveHandler
{
    public static void Apply(ClusterState state)
    {
        foreach (var instance in state.Primitives)
        {
            // A live migration that is half done rightly involves two nodes.
            if (instance.RunningOn.Length < 2 || instance.PartialMigration is not null) continue;
            switch (instance.Meta["multiple-active"])
            {
                case "block" when instance.IsManaged:
                    // Root is the top-level resource: the enclosing group or clone, or else the instance itself.
                    var blocksWholeGroup =
                        instance.EnclosingClone is null && instance.Root.Meta["multiple-active"] == "block";
                    foreach (var each in (blocksWholeGroup ? instance.Root : instance).Primitives)
                    {
                        each.IsBlocked = true;
                        each.IsManaged = false;
                    }

                    break;
                case "stop_only":
                    instance.NextRole = Role.Stopped;
                    break;
            }
        }
    }
}
