using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Which operator commands carry over from an old id to a new one.</summary>
internal enum Inheritance
{
    /// <summary>All commands carry over, because it is the same resource or group under another id.</summary>
    All,

    /// <summary>
    /// Only a <c>disable</c> carries over, and only to the member itself. The member has joined other resources, which
    /// the <c>disable</c> of its former group did not cover.
    /// </summary>
    Disable,

    /// <summary>
    /// Bans and <c>unmanage</c> carry over. They apply only to whole groups, so they spread to the group that is
    /// joined.
    /// </summary>
    Limits,

    /// <summary>
    /// Everything but the enabled state carries over. A resource has become a group of its own; it keeps its id, and
    /// therefore its own <c>disable</c>.
    /// </summary>
    Placement,
}

/// <summary>
/// States that the id <c>To</c> inherits operator commands from the id <c>From</c>. <c>Of</c> selects which ones.
/// </summary>
[Wire, Since(FeatureLevel.Renames)]
internal readonly partial record struct Heir(
    [Max(WireBounds.Id)] string From, [Max(WireBounds.Id)] string To, Inheritance Of);

/// <summary>
/// The ids that a change of the configuration renames or regroups (paper 4.7). It enters the log before that change, so
/// a node that restarts or skips revisions still knows what a command meant. Without it a rename would start a group
/// that is disabled for a repair.
/// </summary>
/// <param name="Ids">
/// The hash of the new groups. It identifies the change, because a different change may end up with that revision
/// number.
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
    public static Heir[] ComputeHeirs(ClusterConfiguration previous, ClusterConfiguration next)
    {
        var renamed = RenameDetector.FindRenames(previous.Resources, next.Resources);
        // For each resource that remains: its old group, its old id, its new id and its new group.
        var moves =
            from old in previous.Groups
            from member in old.Members
            let id = renamed.GetValueOrDefault(member.Id, member.Id)
            where next.FindResource(id) >= 0
            select (Group: old.Id, Member: member.Id, Id: id, Into: next.Groups[next.FindGroupWith(id)].Id);
        var heirs = new List<Heir>();
        foreach (var newGroup in moves.GroupBy(each => each.Into))
        {
            // The new group is a merger if its members come from more than one old group.
            var isMerged = newGroup.DistinctBy(each => each.Group).Count() > 1;
            foreach (var (group, member, id, into) in newGroup)
            {
                // If the old group has the resource's id, the resource keeps that id, and with it its own 'disable'.
                var kindIfUnmerged = group == id ? Inheritance.Placement : Inheritance.All;
                var kind = isMerged ? Inheritance.Limits : kindIfUnmerged;
                heirs.Add(new(group, into, kind));
                if (isMerged && group != into) heirs.Add(new(group, id, Inheritance.Disable));
                if (member != group) heirs.Add(new(member, id, Inheritance.All));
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
            if (change.Key <= state.Followed || change.Key > cluster.Agreed.Number) continue;
            // For the current revision, the hash excludes regroupings of a different change with the same number.
            var committed =
                change.Where(each => change.Key < cluster.Agreed.Number || each.Ids == ComputeIdHash(cluster));
            state = InheritCommands(state, committed.SelectMany(each => each.Heirs)) with { Followed = change.Key };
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
            var inherited = SelectInherited(before.WordOn(from), kind);
            var existing = state.WordOn(to);
            var inheritsNothing = inherited == new GroupOverride(from, null);
            if (inheritsNothing) continue;
            // A lifetime carries over only with a ban or move that the heir does not have yet.
            var lifetimes = before.Lifetimes.Where(each => each.Group == from && (each.Banned is { } node
                ? (inherited.Banned - existing.Banned).Contains(node)
                : inherited.Preferred is not null && existing.Preferred is null));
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

    /// <summary>Returns false if either value is false. Otherwise returns true if either is true, or null.</summary>
    private static bool? ChooseStricter(bool? first, bool? second) => first == false ? false : second ?? first;

    /// <summary>Returns the part of a group's overrides that carries over with this kind of inheritance.</summary>
    private static GroupOverride SelectInherited(GroupOverride overrides, Inheritance kind) => kind switch
    {
        Inheritance.All => overrides,
        Inheritance.Placement => overrides with { IsWanted = null },
        Inheritance.Disable => new(overrides.Group, overrides.IsWanted == false ? false : null),
        _ => new(overrides.Group, IsWanted: null, IsManaged: overrides.IsManaged == false ? false : null,
            Banned: overrides.Banned),
    };
}
