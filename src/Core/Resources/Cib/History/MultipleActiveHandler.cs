namespace Ocf.Resources.Scheduling;

/// <summary>
/// Applies the <c>multiple-active</c> policy to resources that must be unique but run on several nodes.
/// </summary>
internal static class MultipleActiveHandler
{
    public static void Apply(ClusterState state)
    {
        foreach (var instance in state.Primitives)
        {
            if (instance.RunningOn.Length < 2 || instance.PartialMigration is not null) continue;
            switch (instance.Meta["multiple-active"])
            {
                case "block" when instance.IsManaged:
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
