using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Which operator commands carry over from an old id to a new one.</summary>
internal enum Inheritance
{
    /// <summary>All commands carry over, because it is the same resource or group under another id.</summary>
    All,

    /// <summary>
    /// Only a <c>disable</c> carries over, and only to one member. This is used when a resource joins a group with
    /// other resources, which the <c>disable</c> of its old group did not cover, and so must not stop.
    /// </summary>
    Disable,

    /// <summary>
    /// Only bans and <c>unmanage</c> carry over. This is used when groups are merged. Those commands exist only for
    /// whole groups, so they spread to the whole merged group.
    /// </summary>
    Limits,

    /// <summary>
    /// Everything but the enabled state carries over. This is used when a single resource is put into a new group. The
    /// resource keeps its id, so its own <c>disable</c> still applies to it.
    /// </summary>
    Placement,
}

/// <summary>
/// States that the id <c>To</c> inherits operator commands from the id <c>From</c>. <c>Of</c> is the kind of
/// inheritance, which selects the commands that carry over.
/// </summary>
[Wire, Since(FeatureLevel.Renames)]
internal readonly partial record struct Heir(
    [Max(WireBounds.Id)] string From, [Max(WireBounds.Id)] string To, Inheritance Of);

/// <summary>
/// The ids that a change of the configuration renames or regroups (paper 4.7). This record enters the log before the
/// change does, so even a node that restarts or skips revisions can apply operators' commands to the new ids. Without
/// it, renaming a group that is disabled for a repair would start the group.
/// </summary>
/// <param name="Revision">The revision of the configuration that the change is to create.</param>
/// <param name="Ids">
/// The <see cref="ComputeIdHash"/> of the new configuration. It identifies the change, because this change may fail and
/// a different one may then get the same revision number.
/// </param>
[Wire, Since(FeatureLevel.Renames)]
internal sealed partial record Regrouping(
    ulong Revision, ulong Ids, [Max(Regrouping.MaxHeirs)] IReadOnlyList<Heir> Heirs)
{
    /// <summary>
    /// The number of heirs that fit into one entry of the replicated state. A change may have several entries.
    /// </summary>
    public const int MaxHeirs = 100;

    /// <summary>Computes which ids of the next configuration inherit commands from ids of the previous one.</summary>
    /// <remarks>
    /// A resource outside any group counts as a group of one, which has the resource's id. For example, if the single
    /// resources a and b are merged into the group g, then g inherits the bans and <c>unmanage</c> of both.
    /// </remarks>
    public static Heir[] ComputeHeirs(ClusterConfiguration previous, ClusterConfiguration next)
    {
        var renamed = RenameDetector.FindRenames(previous.Resources, next.Resources);
        // One element for each resource that still exists in the next configuration.
        var moves =
            from previousGroup in previous.Groups
            from member in previousGroup.Members
            let id = renamed.GetValueOrDefault(member.Id, member.Id)
            where next.FindResource(id) >= 0
            select (OldGroup: previousGroup.Id, OldId: member.Id, NewId: id,
                NewGroup: next.Groups[next.FindGroupWith(id)].Id);
        var heirs = new List<Heir>();
        foreach (var movesIntoGroup in moves.GroupBy(each => each.NewGroup))
        {
            // The new group is a merger if its members come from more than one old group.
            var isMerged = movesIntoGroup.DistinctBy(each => each.OldGroup).Count() > 1;
            foreach (var (oldGroup, oldId, newId, newGroup) in movesIntoGroup)
            {
                // The new group inherits from the old group. If the old group had the id that the resource has now, a
                // 'disable' of that id still applies to the resource, so the new group does not need it.
                var kindIfUnmerged = oldGroup == newId ? Inheritance.Placement : Inheritance.All;
                var kind = isMerged ? Inheritance.Limits : kindIfUnmerged;
                heirs.Add(new(oldGroup, newGroup, kind));
                // In a merger, a 'disable' of the old group goes to the resource, so that it stops no other member.
                if (isMerged && oldGroup != newGroup) heirs.Add(new(oldGroup, newId, Inheritance.Disable));
                // A member of a group keeps its own commands under its new id.
                if (oldId != oldGroup) heirs.Add(new(oldId, newId, Inheritance.All));
            }
        }

        return [.. heirs.Where(each => each.From != each.To).Distinct()];
    }

    /// <summary>
    /// Applies to the operator state those regroupings that the configuration includes and the state does not yet.
    /// </summary>
    public static OperatorState ApplyPending(
        OperatorState state, IReadOnlyList<Regrouping> regroupings, ClusterConfiguration cluster)
    {
        foreach (var change in regroupings.GroupBy(each => each.Revision))
        {
            var revision = change.Key;
            var currentRevision = cluster.Agreed.Number;
            // Followed is the last revision whose regroupings the state has applied.
            var isAlreadyApplied = revision <= state.Followed;
            if (isAlreadyApplied || revision > currentRevision) continue;
            // Changes that failed may have left regroupings with the same revision number. For the current revision,
            // the hash of the ids picks out those of the change that was committed. All those of older revisions count.
            var committed = change.Where(each => revision < currentRevision || each.Ids == ComputeIdHash(cluster));
            state = InheritCommands(state, committed.SelectMany(each => each.Heirs)) with { Followed = revision };
        }

        return state;
    }

    /// <summary>Returns the 64-bit FNV-1a hash of the ids of all groups and their members, in order.</summary>
    public static ulong ComputeIdHash(ClusterConfiguration cluster)
    {
        const ulong OffsetBasis = 14695981039346656037;
        const ulong Prime = 1099511628211;
        return cluster.Groups
            .SelectMany(group => $"{group.Id}={string.Join(',', group.Members.Select(member => member.Id))};")
            .Aggregate(OffsetBasis, (hash, character) => unchecked((hash ^ character) * Prime));
    }

    /// <summary>
    /// Copies the commands from old ids to their heirs. The old ids keep theirs until they are pruned. If two commands
    /// conflict, the stricter one wins.
    /// </summary>
    public static OperatorState InheritCommands(OperatorState before, IEnumerable<Heir> heirs)
    {
        var state = before;
        foreach (var (from, to, kind) in heirs)
        {
            // WordOn returns the overrides that operators have set for an id. In them, IsWanted is the enabled state,
            // Preferred is the node to which the group was moved, and Moving belongs to a move in progress.
            var inherited = SelectInherited(before.WordOn(from), kind);
            var existing = state.WordOn(to);
            var inheritsNothing = inherited == new GroupOverride(from, null);
            if (inheritsNothing) continue;

            // A lifetime limits how long a ban or a move lasts.
            var lifetimes =
                before.Lifetimes.Where(each => each.Group == from && IsLifetimeInherited(each, inherited, existing));

            // The heir keeps a move of its own, and otherwise gets the inherited one. The other fields are merged.
            var hasOwnMove = existing.Preferred is not null || existing.Moving is not null;
            var merged = (hasOwnMove ? existing : inherited) with
            {
                Group = to, Banned = existing.Banned | inherited.Banned,
                IsWanted = ChooseStricter(existing.IsWanted, inherited.IsWanted),
                IsManaged = ChooseStricter(existing.IsManaged, inherited.IsManaged),
            };
            state = state.WithOverride(merged) with
            {
                Lifetimes = [.. state.Lifetimes, .. lifetimes.Select(each => each with { Group = to })],
            };
        }

        return state;
    }

    /// <summary>Whether a lifetime carries over: only with a ban or move that the heir does not have yet.</summary>
    private static bool IsLifetimeInherited(Lifetime lifetime, GroupOverride inherited, GroupOverride existing)
    {
        if (lifetime.Banned is { } node) return (inherited.Banned - existing.Banned).Contains(node);
        // A lifetime without a banned node belongs to a move.
        return inherited.Preferred is not null && existing.Preferred is null;
    }

    /// <summary>Returns false if either value is false. Otherwise returns true if either is true, or null.</summary>
    private static bool? ChooseStricter(bool? first, bool? second) => first == false ? false : second ?? first;

    /// <summary>Returns the part of a group's overrides that carries over with this kind of inheritance.</summary>
    private static GroupOverride SelectInherited(GroupOverride overrides, Inheritance kind) => kind switch
    {
        Inheritance.All => overrides,
        Inheritance.Placement => overrides with { IsWanted = null },
        Inheritance.Disable => new(overrides.Group, overrides.IsWanted == false ? false : null),
        // Inheritance.Limits
        _ => new(overrides.Group, IsWanted: null, IsManaged: overrides.IsManaged == false ? false : null,
            Banned: overrides.Banned),
    };
}
