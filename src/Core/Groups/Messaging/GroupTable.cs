using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>One member of a process group in the <see cref="GroupTable"/>.</summary>
/// <param name="Text">The text that describes the member.</param>
/// <param name="Rules">The rules of the group when the member joined.</param>
/// <param name="State">Whether the member has the group's shared state.</param>
/// <param name="Donor">The other member that this member has asked for the group's shared state.</param>
/// <param name="StateRequestNumber">The number of this member's last request for the shared state.</param>
internal sealed record MemberEntry(
    Payload Text, GroupRules Rules, MemberState State, ProgramCall Donor = default, ulong StateRequestNumber = 0,
    ProgramProcess? Process = null);

/// <summary>
/// The members of all process groups (paper 4.3.1). Joins and leaves are items in the view's total order of messages,
/// and nothing else changes the table. So nodes of a view that have delivered the same items have the same table.
/// A member is a client here, and its id is a <see cref="ProgramCall"/>.
/// </summary>
internal sealed class GroupTable
{
    private static readonly SortedDictionary<ProgramCall, MemberEntry> NoMembers = [];

    private readonly SortedDictionary<string, Entry> _groups = new(StringComparer.Ordinal);

    /// <summary>How many members there are in all groups.</summary>
    public int MemberCount { get; private set; }

    public IEnumerable<string> GroupNames => _groups.Keys;

    public IReadOnlyDictionary<ProgramCall, MemberEntry> MembersOf(string group) =>
        _groups.TryGetValue(group, out var entry) ? entry.Members : NoMembers;

    /// <summary>
    /// Returns the rules that the group's first member set. During a merge each partition still has its own.
    /// </summary>
    public GroupRules? RulesOf(string group) => _groups.TryGetValue(group, out var entry) ? entry.Rules : null;

    /// <summary>
    /// Returns a member that has the group's shared state (<c>MemberState.Kept</c>), and so can give it to a new
    /// member; null if there is none.
    /// </summary>
    public ProgramCall? FindStateDonor(string group)
    {
        foreach (var (id, member) in MembersOf(group))
            if (member.State == MemberState.Kept)
                return id;
        return null;
    }

    /// <summary>
    /// Returns one page of the groups whose names sort after the given one, each with its number of members.
    /// </summary>
    public IReadOnlyList<GroupSize> ListGroupsAfter(string name)
    {
        Invariant.That(_groups.Values.All(entry => entry.Members.Count > 0));
        var laterGroups =
            from entry in _groups
            where string.CompareOrdinal(entry.Key, name) > 0
            select new GroupSize(entry.Key, entry.Value.Members.Count);
        return [.. laterGroups.Take(GroupsTold.MaxGroups)];
    }

    /// <summary>Adds a member, and creates the group if necessary. Returns false if it is a member already.</summary>
    public bool TryAdd(string group, ProgramCall id, MemberEntry member)
    {
        Invariant.That(id.Life > 0);
        if (!_groups.TryGetValue(group, out var entry))
        {
            entry = new Entry { Rules = member.Rules };
            _groups.Add(group, entry);
        }
        if (!entry.Members.TryAdd(id, member)) return false;
        MemberCount++;
        return true;
    }

    /// <summary>Updates a member's entry and returns the new one; null if there is no such member.</summary>
    public MemberEntry? UpdateMember(string group, ProgramCall id, Func<MemberEntry, MemberEntry> change)
    {
        if (!MembersOf(group).TryGetValue(id, out var member)) return null;
        var changed = change(member);
        _groups[group].Members[id] = changed;
        Invariant.That(changed.Rules == member.Rules); // The group's rules are derived from those of its members.
        return changed;
    }

    /// <summary>Removes a member, and the group with its last member. Returns false if it was no member.</summary>
    public bool Remove(string group, ProgramCall member)
    {
        if (!_groups.TryGetValue(group, out var entry) || !entry.Members.Remove(member)) return false;
        MemberCount--;
        Invariant.That(MemberCount >= 0);
        if (entry.Members.Count == 0) _groups.Remove(group);
        return true;
    }

    /// <summary>
    /// Resolves conflicting rules after a merge, because partitions may have created groups of the same name with
    /// different rules. Rules with a quorum win, then any non-default rules, then those of the first member. Members
    /// with other rules are removed.
    /// </summary>
    /// <returns>The removed members, for each group that has lost members or changed its rules on this node.</returns>
    public IReadOnlyList<(string Group, IReadOnlyList<ProgramCall> Gone)> ResolveConflictingRules()
    {
        var changes = new List<(string, IReadOnlyList<ProgramCall>)>();
        foreach (var (group, entry) in _groups)
        {
            var members = entry.Members;
            // Tuples compare element by element, and true is greater than false. On a tie the first member wins.
            var winningRules = members.Values.Select(member => member.Rules)
                .MaxBy(candidate => (candidate.Quorum != GroupQuorumRule.None, candidate != default));
            ProgramCall[] removedMembers = [.. members.Keys.Where(member => members[member].Rules != winningRules)];
            foreach (var member in removedMembers) Remove(group, member);
            if (removedMembers.Length > 0 || entry.Rules != winningRules) changes.Add((group, removedMembers));
            entry.Rules = winningRules;
            Invariant.That(members.Count > 0);
        }

        return changes;
    }

    /// <summary>Removes all members that are not on one of these nodes.</summary>
    /// <returns>The members that are gone, by their groups.</returns>
    public IReadOnlyList<(string Group, IReadOnlyList<ProgramCall> Gone)> RemoveMembersOutside(NodeSet nodes)
    {
        var changes = new List<(string, IReadOnlyList<ProgramCall>)>();
        foreach (var (group, entry) in _groups.ToArray())
        {
            ProgramCall[] removedMembers = [.. entry.Members.Keys.Where(member => !nodes.Contains(member.Node))];
            if (removedMembers.Length == 0) continue;
            foreach (var member in removedMembers) Remove(group, member);
            changes.Add((group, removedMembers));
        }

        Invariant.That(MemberCount >= _groups.Count);
        return changes;
    }

    private sealed class Entry
    {
        public SortedDictionary<ProgramCall, MemberEntry> Members { get; } = [];

        public GroupRules Rules { get; set; }
    }
}
