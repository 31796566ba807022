using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides which orphans, the instances of deleted resources, the cluster can stop, and which configured roles must end
/// before them (paper 4.7).
/// </summary>
/// <remarks>
/// If resource A was ordered after resource B, then A is a dependent (or user) of B, and B is a prerequisite of A. A
/// must stop before B. An orphan remembers both relations from the configuration that last contained it. A role is a
/// resource together with the role, such as promoted, in which it depends on the orphan.
/// </remarks>
internal static class OrphanRules
{
    /// <summary>
    /// Returns the configured roles that were ordered after an orphan. They stop first, and restart once it is gone.
    /// </summary>
    public static IEnumerable<ResourceRole> GetRolesToStopFirst(in Situation situation, NodeSet toFence) =>
        situation.Orphans.Count == 0 ? [] : GetDependentRoles(FindStoppableOrphans(situation, toFence), situation);

    /// <summary>Returns the orphans that maintenance of the cluster or of their node does not protect.</summary>
    public static IEnumerable<Orphan> GetManagedOrphans(Situation situation) => situation.Orphans.Where(
        each => !situation.Configuration.Properties.MaintenanceMode && !situation.Maintenance.Contains(each.Node));

    public static SortedSet<string> ToIdSet(IEnumerable<string> ids) => new(ids, StringComparer.Ordinal);

    /// <summary>
    /// Returns the ids of the resources that the orphans in <paramref name="users"/> were ordered after.
    /// </summary>
    /// <remarks>
    /// Suppose that A was ordered after B, and that they were deleted in separate changes. Only the one deleted first
    /// remembers the order: A lists B as a prerequisite, or B lists A as a dependent. So both lists are searched.
    /// </remarks>
    public static SortedSet<string> GetPrerequisiteIds(Orphan[] users, Orphan[] allOrphans)
    {
        var userIds = ToIdSet(users.Select(each => each.Id));
        var orphansListingAUser = allOrphans.Where(each => each.Status.Dependencies.Dependents.Any(userIds.Contains));
        var idsListedByUsers = users.SelectMany(each => each.Status.Dependencies.Prerequisites);
        return ToIdSet(idsListedByUsers.Concat(orphansListingAUser.Select(each => each.Id)));
    }

    /// <summary>Returns the orphans that a stop or fencing will end without help from an operator.</summary>
    public static Orphan[] FindStoppableOrphans(Situation situation, NodeSet toFence)
    {
        var allOrphans = GetManagedOrphans(situation).ToArray();
        // The prerequisites of an orphan that could not be stopped must keep running.
        var blockedIds = GetPrerequisiteIds(Array.FindAll(allOrphans, each => each.HasFailedToStop), allOrphans);
        return Array.FindAll(allOrphans, each => toFence.Contains(each.Node) || !IsBlocked(each));

        bool IsBlocked(Orphan orphan) =>
            orphan.HasFailedToStop || blockedIds.Contains(orphan.Id) || HasDependentThatFailedToStop(orphan);

        bool HasDependentThatFailedToStop(Orphan orphan) => GetConfiguredDependents(orphan, situation)
            .Any(each => !situation.Table.In(each, ResourceState.StopFailed).IsEmpty);
    }

    /// <summary>
    /// Returns the configured roles that use the orphans. An orphan in the state <c>Unknown</c> (not probed yet) or
    /// <c>Expected</c> (may arrive by migration) may prove to be stopped, so its users keep running for now.
    /// </summary>
    public static IEnumerable<ResourceRole> GetDependentRoles(Orphan[] orphans, Situation situation) =>
        from orphan in orphans
        where orphan.Status.State is not (ResourceState.Unknown or ResourceState.Expected)
        from user in orphan.Status.Dependencies.FindUsers(situation.Configuration)
        select user;

    /// <summary>Returns the resource indexes of the orphan's dependents that are still configured.</summary>
    public static IEnumerable<int> GetConfiguredDependents(Orphan orphan, Situation situation) =>
        orphan.Status.Dependencies.Dependents.Select(situation.Configuration.FindResource).Where(index => index >= 0);
}
