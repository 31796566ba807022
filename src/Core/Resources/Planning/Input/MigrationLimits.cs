using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Decides when and where a group may be live-migrated (paper 4.4.5).</summary>
internal static class MigrationLimits
{
    /// <summary>
    /// Whether the group may migrate now. All migrating members must be healthy, because each needs those before it.
    /// </summary>
    public static bool IsAllowed(ResourceGroup group, in Situation situation)
    {
        if (!situation.MayMigrate || !group.Members[0].AllowsMigration) return false;
        Invariant.That(group.CloneOptions is null || group.Members.Count == 1);
        var table = situation.Table;
        // For each later member that migrates, the member before it must be running or migrating.
        for (var i = 1; i < group.Members.Count && group.Members[i].AllowsMigration; i++)
        {
            var previousMember = group.Members[i - 1].Index;
            var activeNodes = table.RunningOn(previousMember) | table.In(previousMember, ResourceState.Departing)
                | table.In(previousMember, ResourceState.Departed);
            if (activeNodes.IsEmpty) return false;
        }

        return true;
    }

    /// <summary>
    /// Returns the nodes that a group must not move to while a migration has spread its members over two nodes: all
    /// other members of the view. Empty if the group is not spread.
    /// </summary>
    public static NodeSet FindForbiddenNodes(ResourceGroup group, in Situation situation)
    {
        // Only a group of at least two members, whose first one can migrate, can be spread.
        if (group is not { Members: [{ AllowsMigration: true }, _, ..] }) return NodeSet.Empty;
        Invariant.That(group.CloneOptions is null); // The instances of a clone are legitimately on many nodes.
        var table = situation.Table;
        var used = NodeSet.Empty;
        foreach (var member in group.Members)
            used |= table.In(member.Index, ResourceState.Started) | table.In(member.Index, ResourceState.Departing)
                | table.In(member.Index, ResourceState.Departed);
        return (used & situation.Members).Count > 1 ? situation.Members - used : NodeSet.Empty;
    }
}
