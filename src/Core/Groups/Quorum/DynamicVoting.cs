using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Dynamic voting for one group (Yeger-Lotem, Keidar and Dolev, "Dynamic Voting for Consistent Primary Components").
/// The nodes that have members of the group may act, and are called a primary, if they include a majority of the
/// previous primary.
/// </summary>
/// <remarks>
/// Each change of those nodes begins a vote, which takes two rounds:
/// <list type="number">
/// <item>Each node reports (<c>PrimaryKnown</c>) its last primary (<c>Last</c>) and its later attempts to form one
/// (<c>Tried</c>).</item>
/// <item>If the nodes include a majority of the last primary and of each unresolved attempt, every node persists a new
/// attempt and confirms that (<c>PrimaryTried</c>). The primary is formed when all have confirmed.</item>
/// </list>
/// An interrupted attempt may have succeeded on another node. It is therefore unresolved, and counts as formed until
/// the reports refute it. Primaries and attempts share one sequence of numbers, in which zero means no primary yet.
/// <para>
/// In both messages, <c>Nodes</c> identifies the vote, and <c>Nodes.Nodes</c> is the set of nodes that take part.
/// </para>
/// <para>
/// A node that has lost its disk could help to form a second "first" primary. Newer protocol levels guard against that:
/// a first primary is announced to the voters outside it, and gets a number above any that a lost disk may have known.
/// </para>
/// </remarks>
/// <param name="history">The last primary and the unresolved attempts that this node knows.</param>
/// <param name="lastDoubtedAttempt">
/// The number of the last attempt by an earlier incarnation or disk of this node; zero for none. That incarnation may
/// have seen the attempt succeed without recording it, so this node cannot testify that it failed.
/// </param>
internal sealed class DynamicVoting(NodeId self, PrimaryRecord history, ulong lastDoubtedAttempt = 0)
{
    /// <summary>The most attempts that a node stores. With this many unresolved, it makes no further one.</summary>
    public const int MaxUnresolvedAttempts = 64;

    // How many low bits of a primary's number count the primaries of one disk. See GetForgottenNumberBound, which puts
    // the disk number (at most 40 bits) and the node index (6 bits) above them.
    private const int NumberBits = 18;

    // By node: its latest report (round one), and the vote for which it last confirmed an attempt (round two).
    private readonly SortedDictionary<NodeId, PrimaryKnown> _reports = [];
    private readonly SortedDictionary<NodeId, GroupNodes> _confirmedVotes = [];

    // The nodes with members, and the position in the total order at which they last changed. It identifies the vote.
    private GroupNodes _currentVote;

    // This node's attempt in the current vote, or null until it has made one.
    private GroupPrimary? _attempt;

    // The nodes of the view, if its protocol level guards first primaries against lost disks; else empty.
    private NodeSet _guardedNodes;

    /// <summary>
    /// Begins a new vote, because the set of nodes with members has changed. This node's members may not act until a
    /// new primary is formed.
    /// </summary>
    /// <param name="voters">The nodes of which the group needs a majority for its first primary.</param>
    /// <param name="guardedNodes">
    /// The nodes of the view, if its protocol level guards first primaries against lost disks; else empty.
    /// </param>
    /// <returns>The primary, if this node now knows that it is formed.</returns>
    /// <remarks><paramref name="missingHistory"/> says what this node may have forgotten with a lost disk.</remarks>
    public GroupPrimary? Begin(
        GroupNodes groupNodes, NodeSet voters, MissingHistory missingHistory, Effects effects,
        NodeSet guardedNodes = default)
    {
        Invariant.That(groupNodes.IsAfter(_currentVote), groupNodes, _currentVote);
        _currentVote = groupNodes;
        _attempt = null;
        _guardedNodes = guardedNodes;

        // Before the first primary, the voters stand in for the previous one, with the number zero.
        if (history.Last.Number == 0 && !voters.IsEmpty)
            history = history with { Last = new GroupPrimary(Number: 0, voters) };
        SendReport(missingHistory, effects);
        return Advance(effects);
    }

    /// <summary>
    /// Prevents a new attempt after the configured members have changed, because the reports so far were made under the
    /// old ones.
    /// </summary>
    public void Suspend()
    {
        Invariant.That(_attempt is null || _attempt.Value.Nodes == _currentVote.Nodes, _attempt, _currentVote.Nodes);
        // A node makes an attempt only in a vote that includes itself, so emptying the vote prevents one.
        if (_attempt is null) _currentVote = _currentVote with { Nodes = NodeSet.Empty };
    }

    /// <summary>
    /// Sends what this node knows to the nodes with members, unless it has already made an attempt with them.
    /// </summary>
    public void SendReport(MissingHistory missingHistory, Effects effects)
    {
        if (_attempt is not null || !_currentVote.Nodes.Contains(self)) return;
        Invariant.That(
            history.Last.Nodes.IsEmpty || history.Tried.All(each => each.Number > history.Last.Number),
            history.Last, history.Tried.Count);
        var (_, group, last, tried, disks, isForgotten) = history;
        // The report also says whether this node may have forgotten primaries, and which disk it has now.
        var (mayHaveForgottenAnyGroup, hadEmptyDisk, disk) = missingHistory;
        effects.Send(
            _currentVote.Nodes,
            new PrimaryKnown(
                group, self, _currentVote, last, tried, disks, mayHaveForgottenAnyGroup || isForgotten,
                lastDoubtedAttempt, hadEmptyDisk, disk));
    }

    /// <summary>
    /// Persists that the primary was formed. Otherwise each restart would leave one more attempt unresolved.
    /// </summary>
    public void PersistFormedPrimary(Effects effects)
    {
        Invariant.That(
            history.Last == _attempt && history.Tried.Count == 0, history.Last, _attempt, history.Tried.Count);
        effects.Write(history);
    }

    /// <summary>Sends the last primary to nodes that may not know of any.</summary>
    public void AnnouncePrimary(NodeSet recipients, Effects effects)
    {
        if (history.Last.Number > 0) effects.Send(recipients, new FirstPrimaryFormed(history.Group, history.Last));
    }

    /// <summary>
    /// Handles the notice that a primary was formed. It matters only if this node knows of no primary and no attempt.
    /// </summary>
    public void OnFirstPrimaryAnnounced(GroupPrimary first, Effects effects)
    {
        if (history is not { Last.Number: 0, Tried.Count: 0 }) return;
        if (first.Nodes.Contains(self))
        {
            // This node was in that primary and does not remember it, so it has lost its disk.
            MarkForgotten(effects);
        }
        else if (!_currentVote.Nodes.Contains(self))
        {
            // A node that takes part in the current vote learns of the primary from the reports instead.
            history = history with { Last = first };
            effects.Write(history);
        }
    }

    /// <summary>
    /// Whether this group must be listed in the answer to a node that asks which groups it may have forgotten.
    /// <paramref name="view"/> is the packed id of the view in which that node asks.
    /// </summary>
    public bool MustBeNamedTo(NodeId node, ulong view)
    {
        var mayHaveFormedPrimary = history.Last.Number > 0 || history.Tried.Count > 0;
        // A vote from an earlier view that includes the node may still form a primary.
        var mayStillFormPrimary = _currentVote.View < view && _currentVote.Nodes.Contains(node);
        return mayHaveFormedPrimary || mayStillFormPrimary;
    }

    /// <summary>
    /// Records that this node may have forgotten primaries of the group. Another node knows the group, which may be
    /// older than this node's disk or than the last change of the configured members.
    /// </summary>
    public void MarkForgotten(Effects effects)
    {
        if (history is not { IsForgotten: false, Last.Number: 0 }) return;
        history = history with { IsForgotten = true };
        effects.Write(history);
    }

    /// <summary>Handles a node's report in round one.</summary>
    /// <returns>The primary, if this node now knows that it is formed.</returns>
    public GroupPrimary? Receive(NodeId from, PrimaryKnown report, Effects effects)
    {
        Invariant.That(
            report.From == from && report.Group == history.Group, report.From, from, report.Group, history.Group);
        // The report may belong to a vote that this node has not begun yet, so keep each node's newest report.
        var hasNewerReport =
            _reports.TryGetValue(from, out var previousReport) && previousReport.Nodes.IsAfter(report.Nodes);
        if (!hasNewerReport) _reports[from] = report;
        return Advance(effects);
    }

    /// <summary>Handles a node's confirmation in round two that it has persisted the attempt.</summary>
    /// <returns>The primary, if this node now knows that it is formed.</returns>
    public GroupPrimary? Receive(NodeId from, PrimaryTried confirmation, Effects effects)
    {
        Invariant.That(
            confirmation.Nodes.Nodes.Contains(from) && confirmation.Group == history.Group,
            confirmation.Nodes.Nodes, from, confirmation.Group, history.Group);
        if (confirmation.Nodes.IsAfter(_confirmedVotes.GetValueOrDefault(from)))
            _confirmedVotes[from] = confirmation.Nodes;
        return Advance(effects);
    }

    /// <summary>
    /// Makes an attempt if possible. Returns the primary once, when all nodes have confirmed it; otherwise null.
    /// </summary>
    private GroupPrimary? Advance(Effects effects)
    {
        if (_attempt is null && _currentVote.Nodes.Contains(self)) StartAttemptIfPossible(effects);
        if (_attempt is not { } attempt) return null;
        var isAlreadyFormed = history.Last.Number >= attempt.Number;
        if (isAlreadyFormed) return null;
        foreach (var node in _currentVote.Nodes)
            if (!HasConfirmedAttempt(node))
                return null;
        Invariant.That(
            attempt.Nodes == _currentVote.Nodes && history.Tried.Contains(attempt), attempt, _currentVote.Nodes,
            history.Tried.Count);
        // Announce a first primary to the voters outside it, so that it is remembered even if its nodes lose their
        // disks. A primary of a single node is not announced: it ends with that node's disk, and the group may then
        // start afresh.
        var isFirstPrimary = history.Last.Number == 0;
        if (isFirstPrimary && attempt.Nodes.Count > 1)
        {
            var voters = history.Last.Nodes;
            effects.Send((voters & _guardedNodes) - attempt.Nodes, new FirstPrimaryFormed(history.Group, attempt));
        }

        // Members act before this is persisted. After a crash the primary counts as an attempt that cannot be refuted.
        history = history with { Last = attempt, Tried = [], Disks = [] };
        return attempt;
    }

    private bool HasConfirmedAttempt(NodeId node) => _confirmedVotes.GetValueOrDefault(node) == _currentVote;

    /// <summary>
    /// Ends round one. Once all nodes have reported, and include a majority of the last primary and of each unresolved
    /// attempt, it persists and announces a new attempt.
    /// </summary>
    private void StartAttemptIfPossible(Effects effects)
    {
        Invariant.That(_attempt is null && _currentVote.Nodes.Contains(self), _currentVote.Nodes, self);
        if (CollectReports() is not { } reports) return;
        var nodes = _currentVote.Nodes;
        var ownReport = reports.Single(report => report.From == self);
        if (MustWaitForNewDisks(ownReport, reports)) return;

        Invariant.That(reports.Count == nodes.Count, reports.Count, nodes.Count);
        var lastPrimary = reports.Select(report => report.Last).MaxBy(primary => primary.Number);
        // The reports include this node's own.
        Invariant.That(lastPrimary.Number >= history.Last.Number, lastPrimary.Number, history.Last.Number);
        GroupPrimary[] unresolved =
        [
            .. reports.SelectMany(report => report.Tried).Distinct()
                .Where(attempt => attempt.Number > lastPrimary.Number && !IsRefuted(attempt, reports))
                .OrderBy(attempt => attempt.Number),
        ];
        if (!HasMajorityOfEach(unresolved, lastPrimary, reports)) return;
        if (unresolved.Length >= MaxUnresolvedAttempts) return;

        // The new attempt gets a higher number than every earlier one, including those lost with a disk.
        var highestNumber =
            reports.SelectMany(report => report.Tried).Append(lastPrimary).Max(primary => primary.Number);
        if (lastPrimary.Number == 0 && !_guardedNodes.IsEmpty)
            highestNumber = Math.Max(highestNumber, reports.Max(GetForgottenNumberBound));
        _attempt = new GroupPrimary(highestNumber + 1, nodes);
        // A node with a new disk now copies the unresolved attempts from the others. It may have seen one of them
        // succeed while it had its old disk, so it must never testify that they failed.
        if (!RemembersAttempts(ownReport) && AttemptDisks.WasDiskReplaced(ownReport, reports))
            lastDoubtedAttempt = highestNumber;
        history = history with
        {
            Last = lastPrimary,
            Tried = [.. unresolved, _attempt.Value],
            // The disks that the nodes had at these attempts, by which a later vote detects a replaced disk.
            Disks = AttemptDisks.GetOldestDisks(reports),
        };
        Invariant.That(
            highestNumber >= history.Last.Number && history.Tried.Count <= MaxUnresolvedAttempts, highestNumber,
            history.Last.Number, history.Tried.Count);
        effects.Raise(new GroupPrimaryTried(history.Group, _attempt.Value));
        effects.Write(history);
        effects.Send(nodes, new PrimaryTried(history.Group, _currentVote));
    }

    /// <summary>Returns each node's report for the current vote, or null while any report is missing.</summary>
    private List<PrimaryKnown>? CollectReports()
    {
        var reports = new List<PrimaryKnown>();
        foreach (var node in _currentVote.Nodes)
        {
            if (!_reports.TryGetValue(node, out var nodeReport) || nodeReport.Nodes != _currentVote) return null;
            reports.Add(nodeReport);
        }

        // A node may not know that it has lost a disk, but the attempts that the others remember show it.
        for (var i = 0; i < reports.Count; i++)
            if (AttemptDisks.WasDiskReplaced(reports[i], reports))
                reports[i] = reports[i] with { MayHaveForgotten = true, HadEmptyDisk = true };
        return reports;
    }

    /// <summary>
    /// Whether this node must delay its attempt until the nodes with new disks have confirmed theirs. Such a node
    /// cannot refute an attempt by not knowing it, because it may just have forgotten it. So those nodes persist the
    /// attempt first; otherwise an attempt that they never persisted could stay unresolved forever.
    /// </summary>
    private bool MustWaitForNewDisks(PrimaryKnown ownReport, List<PrimaryKnown> reports) =>
        RemembersAttempts(ownReport)
        && reports.Exists(report => !RemembersAttempts(report) && !HasConfirmedAttempt(report.From));

    /// <summary>Whether the reporting nodes have a majority of each unresolved attempt and the last primary.</summary>
    private static bool HasMajorityOfEach(
        GroupPrimary[] unresolved, GroupPrimary lastPrimary, List<PrimaryKnown> reports)
    {
        // Usually these are all the same primary. But before the first one, each node reports the voters in its place,
        // and their sets may differ after a change of the cluster.
        var lastPrimaries =
            reports.Select(report => report.Last).Where(primary => primary.Number == lastPrimary.Number).Distinct();
        // IsContinuedBy tests whether the given nodes include a majority of the primary.
        return unresolved.Concat(lastPrimaries)
            .All(primary => primary.IsContinuedBy(GetNodesAwareOf(primary, reports)));
    }

    /// <summary>
    /// Returns an upper bound on the numbers of primaries that only the node's earlier disks knew. It also applies to a
    /// node that can form the first primary alone, because no peer can tell that node that its disk is new.
    /// </summary>
    private static ulong GetForgottenNumberBound(PrimaryKnown report)
    {
        var canFormPrimaryAlone = report.Last.IsContinuedBy(NodeSet.Of(report.From));
        var mayHaveLostDisk = report.Disk > 0 && (report.HadEmptyDisk || canFormPrimaryAlone);
        if (!mayHaveLostDisk) return 0;

        // From the high bits to the low: the disk number, the node index, and room to count primaries.
        return (report.Disk * NodeSet.Capacity + report.From.Index) << NumberBits;
    }

    /// <summary>
    /// Whether an attempt is known to have failed. That is so if one of its nodes has moved on without persisting it,
    /// or if all its nodes are present, remember it, and would know if it had succeeded.
    /// </summary>
    private static bool IsRefuted(GroupPrimary attempt, List<PrimaryKnown> reports)
    {
        Invariant.That(attempt.Number > 0, attempt.Number);
        var unawareNodes = attempt.Nodes - GetNodesAwareOf(attempt, reports);

        // Some of the attempt's nodes are absent or do not know it. If such a node is present and has not lost its
        // memory, then it never persisted the attempt, so the attempt cannot have succeeded.
        if (!unawareNodes.IsEmpty)
            return reports.Exists(report => unawareNodes.Contains(report.From) && RemembersAttempts(report));

        // All its nodes are present and know it, yet none reports it as formed. That proves its failure, unless one of
        // them has restarted or changed its disk since, and so may have forgotten the success (Doubted).
        return !reports.Exists(report => attempt.Nodes.Contains(report.From) && report.Doubted >= attempt.Number);
    }

    /// <summary>
    /// Whether a node would remember the attempts in which it took part. A node with a new disk is trusted again once
    /// it has recorded an attempt, because that attempt has a greater number than all primaries with the old disk.
    /// </summary>
    private static bool RemembersAttempts(PrimaryKnown report)
    {
        var mayHaveLostAttempts = report.MayHaveForgotten && report.HadEmptyDisk;
        var hasRecordedAttempt = report.Last.Number > 0 || report.Tried.Count > 0;
        return !mayHaveLostAttempts || hasRecordedAttempt;
    }

    /// <summary>
    /// Returns the reporting nodes that count towards a majority of the primary, which are those that know it or a
    /// later one. Every node of a formed primary has persisted it. A node that does not know it has therefore lost its
    /// disk, and may have forgotten later primaries too.
    /// <para>
    /// Number zero stands for the voters before the first primary, and there is nothing to know about it. Instead a
    /// node reports whether it may have forgotten primaries. If so, it counts only when all voters are present, because
    /// a missing voter could know more.
    /// </para>
    /// </summary>
    private static NodeSet GetNodesAwareOf(GroupPrimary primary, List<PrimaryKnown> reports)
    {
        var nodes = NodeSet.Empty;
        // All reports belong to the same vote, so any of them has its nodes.
        var presentNodes = reports[0].Nodes.Nodes;
        var isVoterMissing = !presentNodes.Contains(primary.Nodes);
        foreach (var report in reports)
        {
            var isAware = primary.Number == 0
                ? !(report.MayHaveForgotten && isVoterMissing)
                : report.Last.Number >= primary.Number || report.Tried.Any(attempt => attempt.Number >= primary.Number);
            if (isAware) nodes += report.From;
        }
        return nodes;
    }
}
