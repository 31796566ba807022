using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Decides when and where a group may be live-migrated (paper 4.4.5).</summary>
internal static class MigrationLimits
{
    /// <summary>
    /// Whether the group may be live-migrated now. The members that migrate are those at the start of the group that
    /// allow it. Each of them needs the member before it, so that member must be running or migrating.
    /// </summary>
    public static bool IsAllowed(ResourceGroup group, in Situation situation)
    {
        if (!situation.MayMigrate || !group.Members[0].AllowsMigration) return false;
        Invariant.That(group.CloneOptions is null || group.Members.Count == 1);
        var table = situation.Table;
        for (var i = 1; i < group.Members.Count && group.Members[i].AllowsMigration; i++)
        {
            var previousMemberIndex = group.Members[i - 1].Index;
            // Departing means that the member is being migrated away from the node, and Departed that it has been.
            var activeNodes =
                table.RunningOn(previousMemberIndex) | table.In(previousMemberIndex, ResourceState.Departing)
                    | table.In(previousMemberIndex, ResourceState.Departed);
            if (activeNodes.IsEmpty) return false;
        }

        return true;
    }

    /// <summary>
    /// Returns the nodes to which a half-migrated group must not move. If one resource of the group is still on n1 and
    /// another is already on n2, these are all nodes of the view except n1 and n2. Empty if the group is on one node.
    /// </summary>
    public static NodeSet FindForbiddenNodes(ResourceGroup group, in Situation situation)
    {
        // Only a group of at least two members, whose first one can migrate, can be spread.
        if (group is not { Members: [{ AllowsMigration: true }, _, ..] }) return NodeSet.Empty;
        Invariant.That(group.CloneOptions is null); // The instances of a clone are legitimately on many nodes.
        var table = situation.Table;
        var occupiedNodes = NodeSet.Empty;
        foreach (var member in group.Members)
            occupiedNodes |=
                table.In(member.Index, ResourceState.Started) | table.In(member.Index, ResourceState.Departing)
                    | table.In(member.Index, ResourceState.Departed);
        var isSpread = (occupiedNodes & situation.Members).Count > 1;
        return isSpread ? situation.Members - occupiedNodes : NodeSet.Empty;
    }
}
