using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Dynamic voting for one group (Yeger-Lotem, Keidar and Dolev, "Dynamic Voting for Consistent Primary Components").
/// The nodes that have members of the group may act, and are called a primary, if they include a majority of the
/// previous primary. Forming one takes two rounds. First the nodes exchange their last primary and their unresolved
/// attempts (<c>PrimaryKnown</c>). If they include a majority of each of these, every node persists a new attempt and
/// reports it (<c>PrimaryTried</c>). The primary is formed when all have done so. An interrupted attempt therefore
/// counts as formed until it is known that it was not.
/// </summary>
/// <param name="history">The last primary and the unresolved attempts that this node knows.</param>
/// <param name="lastDoubtedAttempt">See <see cref="PrimaryKnown.Doubted"/>.</param>
internal sealed class DynamicVoting(NodeId self, PrimaryRecord history, ulong lastDoubtedAttempt = 0)
{
    public const int MaxUnresolvedAttempts = 64;

    // An incarnation has at most 40 bits and a node 6, which leaves these bits to count the primaries of one disk.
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
    /// Handles the notice that a primary was formed, if this node knows of none. If this node was in that primary, it
    /// has lost its disk. Otherwise it records the primary, unless it has members and so learns of it in its own
    /// attempt.
    /// </summary>
    public void OnFirstPrimaryAnnounced(GroupPrimary first, Effects effects)
    {
        if (history is not { Last.Number: 0, Tried.Count: 0 }) return;
        if (first.Nodes.Contains(self))
        {
            MarkForgotten(effects);
        }
        else if (!_currentVote.Nodes.Contains(self))
        {
            history = history with { Last = first };
            effects.Write(history);
        }
    }

    /// <summary>
    /// Whether a primary may have been formed, or may still be formed with that node in an earlier view.
    /// </summary>
    public bool MayConcern(NodeId node, ulong view) =>
        history.Last.Number > 0 || history.Tried.Count > 0
            || (_currentVote.View < view && _currentVote.Nodes.Contains(node));

    /// <summary>Records that another node knows the group from before this node's disk or list of nodes.</summary>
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
        // Keep a report that is ahead until this node reaches the same position in the order.
        if (!_reports.TryGetValue(from, out var previousReport) || !previousReport.Nodes.IsAfter(report.Nodes))
            _reports[from] = report;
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

    /// <summary>Makes an attempt if possible, and returns the primary once all nodes have confirmed it.</summary>
    private GroupPrimary? Advance(Effects effects)
    {
        if (_attempt is null && _currentVote.Nodes.Contains(self)) TryStartAttempt(effects);
        if (_attempt is not { } attempt || history.Last.Number >= attempt.Number) return null;
        foreach (var node in _currentVote.Nodes)
            if (!HasConfirmedAttempt(node))
                return null;
        Invariant.That(
            attempt.Nodes == _currentVote.Nodes && history.Tried.Contains(attempt), attempt, _currentVote.Nodes,
            history.Tried.Count);
        // A primary of a single node ends with that node's disk, and the group may then start afresh.
        if (history.Last.Number == 0 && attempt.Nodes.Count > 1)
            effects.Send(
                (history.Last.Nodes & _guardedNodes) - attempt.Nodes, new FirstPrimaryFormed(history.Group, attempt));
        // Members act before this is persisted. After a crash the primary counts as an attempt that cannot be refuted.
        history = history with { Last = attempt, Tried = [], Disks = [] };
        return attempt;
    }

    private bool HasConfirmedAttempt(NodeId node) => _confirmedVotes.GetValueOrDefault(node) == _currentVote;

    /// <summary>
    /// Ends round one. Once all nodes have reported, and include a majority of the last primary and of each unresolved
    /// attempt, it persists and announces a new attempt.
    /// </summary>
    private void TryStartAttempt(Effects effects)
    {
        Invariant.That(_attempt is null && _currentVote.Nodes.Contains(self), _currentVote.Nodes, self);
        var reports = new List<PrimaryKnown>();
        var nodes = _currentVote.Nodes;
        foreach (var node in nodes)
        {
            if (!_reports.TryGetValue(node, out var nodeReport) || nodeReport.Nodes != _currentVote) return;
            reports.Add(nodeReport);
        }

        // A node may not know that it has lost a disk, but the attempts that the others remember show it.
        for (var i = 0; i < reports.Count; i++)
            if (AttemptDisks.WasDiskReplaced(reports[i], reports))
                reports[i] = reports[i] with { MayHaveForgotten = true, HadEmptyDisk = true };

        var ownReport = reports.Single(report => report.From == self);
        // Nodes that could not refute the attempt persist it first. Otherwise it could stay unresolved forever without
        // them.
        if (RemembersAttempts(ownReport)
            && reports.Exists(report => !RemembersAttempts(report) && !HasConfirmedAttempt(report.From))) return;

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
        // Before the first primary each node names the voters, and their sets may differ after a change of the cluster.
        var lastPrimaries =
            reports.Select(report => report.Last).Where(primary => primary.Number == lastPrimary.Number).Distinct();
        if (!unresolved.Concat(lastPrimaries).All(primary => primary.IsContinuedBy(GetAwareNodes(primary, reports))))
            return;
        if (unresolved.Length >= MaxUnresolvedAttempts) return;

        // The new attempt gets a higher number than every earlier one, including those lost with a disk.
        var highestNumber =
            reports.SelectMany(report => report.Tried).Append(lastPrimary).Max(primary => primary.Number);
        if (lastPrimary.Number == 0 && !_guardedNodes.IsEmpty)
            highestNumber = Math.Max(highestNumber, reports.Max(GetForgottenNumberBound));
        _attempt = new GroupPrimary(highestNumber + 1, nodes);
        // The unresolved attempts that a new disk copies may have succeeded with the old disk.
        if (!RemembersAttempts(ownReport) && AttemptDisks.WasDiskReplaced(ownReport, reports))
            lastDoubtedAttempt = highestNumber;
        history = history with { Last = lastPrimary, Tried = [.. unresolved, _attempt.Value],
            Disks = AttemptDisks.GetOldestDisks(reports) };
        Invariant.That(
            highestNumber >= history.Last.Number && history.Tried.Count <= MaxUnresolvedAttempts, highestNumber,
            history.Last.Number, history.Tried.Count);
        effects.Raise(new GroupPrimaryTried(history.Group, _attempt.Value));
        effects.Write(history);
        effects.Send(nodes, new PrimaryTried(history.Group, _currentVote));
    }

    /// <summary>
    /// Returns an upper bound on the numbers of primaries that only the node's earlier disks knew. It also applies to a
    /// node that can form the first primary alone, because no peer can tell that node that its disk is new.
    /// </summary>
    private static ulong GetForgottenNumberBound(PrimaryKnown report)
    {
        var mayHaveLostDisk =
            report.Disk > 0 && (report.HadEmptyDisk || report.Last.IsContinuedBy(NodeSet.Of(report.From)));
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
        var unawareNodes = attempt.Nodes - GetAwareNodes(attempt, reports);
        return unawareNodes.IsEmpty
            ? !reports.Exists(report => attempt.Nodes.Contains(report.From) && report.Doubted >= attempt.Number)
            : reports.Exists(report => unawareNodes.Contains(report.From) && RemembersAttempts(report));
    }

    /// <summary>
    /// Whether a node would remember the attempts in which it took part. A node with a new disk does from its first
    /// attempt on, because that has a greater number than all primaries with the old disk.
    /// </summary>
    private static bool RemembersAttempts(PrimaryKnown report) =>
        !(report.MayHaveForgotten && report.HadEmptyDisk) || report.Last.Number > 0 || report.Tried.Count > 0;

    /// <summary>
    /// Returns the reporting nodes that count towards a majority of the primary. Every node of a primary has persisted
    /// it, so a node that does not know a formed one has lost its disk, may have forgotten others too, and does not
    /// count. Before the first primary there is nothing to know, so such a node reports itself that it may have
    /// forgotten. It then counts only if no voter is missing that could know more.
    /// </summary>
    private static NodeSet GetAwareNodes(GroupPrimary primary, List<PrimaryKnown> reports)
    {
        var nodes = NodeSet.Empty;
        var isVoterMissing = !reports[0].Nodes.Nodes.Contains(primary.Nodes);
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
