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
/// <param name="known">The last primary and the unresolved attempts that this node knows.</param>
/// <param name="doubted">See <see cref="PrimaryKnown.Doubted"/>.</param>
internal sealed class GroupVote(NodeId self, PrimaryRecord known, ulong doubted = 0)
{
    public const int MaxTried = 64;

    // An incarnation has at most 40 bits and a node 6, which leaves these bits to count the primaries of one disk.
    private const int NumberBits = 18;

    // By node: its latest report (round one), and the vote for which it last confirmed an attempt (round two).
    private readonly SortedDictionary<NodeId, PrimaryKnown> _known = [];
    private readonly SortedDictionary<NodeId, GroupNodes> _tried = [];

    // The nodes with members, and the position in the total order at which they last changed. It identifies the vote.
    private GroupNodes _now;

    // This node's attempt in the current vote, or null until it has made one.
    private GroupPrimary? _attempt;

    // The nodes of the view, if its protocol level guards first primaries against lost disks; else empty.
    private NodeSet _guarding;

    /// <summary>
    /// Begins a new vote, because the set of nodes with members has changed. This node's members may not act until a
    /// new primary is formed.
    /// </summary>
    /// <param name="voters">The nodes of which the group needs a majority for its first primary.</param>
    /// <param name="guarding">
    /// The nodes of the view, if its protocol level guards first primaries against lost disks; else empty.
    /// </param>
    /// <returns>The primary, if this node now knows that it is formed.</returns>
    public GroupPrimary? Begin(
        GroupNodes now, NodeSet voters, Forgetting forgetting, Effects effects, NodeSet guarding = default)
    {
        Invariant.That(now.IsAfter(_now), now, _now);
        _now = now;
        _attempt = null;
        _guarding = guarding;

        // Before the first primary, the voters stand in for the previous one, with the number zero.
        if (known.Last.Number == 0 && !voters.IsEmpty)
            known = known with { Last = new GroupPrimary(Number: 0, voters) };
        Send(forgetting, effects);
        return Advance(effects);
    }

    /// <summary>
    /// Prevents a new attempt after the configured members have changed, because the reports so far were made under the
    /// old ones.
    /// </summary>
    public void Suspend()
    {
        Invariant.That(_attempt is null || _attempt.Value.Nodes == _now.Nodes, _attempt, _now.Nodes);
        if (_attempt is null) _now = _now with { Nodes = NodeSet.Empty };
    }

    /// <summary>
    /// Sends what this node knows to the nodes with members, unless it has already made an attempt with them.
    /// </summary>
    public void Send(Forgetting forgetting, Effects effects)
    {
        if (_attempt is not null || !_now.Nodes.Contains(self)) return;
        Invariant.That(
            known.Last.Nodes.IsEmpty || known.Tried.All(each => each.Number > known.Last.Number),
            known.Last, known.Tried.Count);
        var (_, group, last, tried, disks, isForgotten) = known;
        var (mayBeAny, hadEmptyDisk, disk) = forgetting;
        effects.Send(
            _now.Nodes,
            new PrimaryKnown(
                group, self, _now, last, tried, disks, mayBeAny || isForgotten, doubted, hadEmptyDisk, disk));
    }

    /// <summary>
    /// Persists that the primary was formed. Otherwise each restart would leave one more attempt unresolved.
    /// </summary>
    public void KeepFormed(Effects effects)
    {
        Invariant.That(known.Last == _attempt && known.Tried.Count == 0, known.Last, _attempt, known.Tried.Count);
        effects.Write(known);
    }

    /// <summary>Sends the last primary to nodes that may not know of any.</summary>
    public void Announce(NodeSet to, Effects effects)
    {
        if (known.Last.Number > 0) effects.Send(to, new FirstPrimaryFormed(known.Group, known.Last));
    }

    /// <summary>
    /// Handles the notice that a primary was formed, if this node knows of none. If this node was in that primary, it
    /// has lost its disk. Otherwise it records the primary, unless it has members and so learns of it in its own
    /// attempt.
    /// </summary>
    public void Witness(GroupPrimary first, Effects effects)
    {
        if (known is not { Last.Number: 0, Tried.Count: 0 }) return;
        if (first.Nodes.Contains(self))
        {
            MarkForgotten(effects);
        }
        else if (!_now.Nodes.Contains(self))
        {
            known = known with { Last = first };
            effects.Write(known);
        }
    }

    /// <summary>
    /// Whether a primary may have been formed, or may still be formed with that node in an earlier view.
    /// </summary>
    public bool MayConcern(NodeId node, ulong view) =>
        known.Last.Number > 0 || known.Tried.Count > 0 || (_now.View < view && _now.Nodes.Contains(node));

    /// <summary>Records that another node knows the group from before this node's disk or list of nodes.</summary>
    public void MarkForgotten(Effects effects)
    {
        if (known is not { IsForgotten: false, Last.Number: 0 }) return;
        known = known with { IsForgotten = true };
        effects.Write(known);
    }

    /// <summary>Handles a node's report in round one.</summary>
    /// <returns>The primary, if this node now knows that it is formed.</returns>
    public GroupPrimary? Receive(NodeId from, PrimaryKnown report, Effects effects)
    {
        Invariant.That(
            report.From == from && report.Group == known.Group, report.From, from, report.Group, known.Group);
        // Keep a report that is ahead until this node reaches the same position in the order.
        if (!_known.TryGetValue(from, out var last) || !last.Nodes.IsAfter(report.Nodes)) _known[from] = report;
        return Advance(effects);
    }

    /// <summary>Handles a node's confirmation in round two that it has persisted the attempt.</summary>
    /// <returns>The primary, if this node now knows that it is formed.</returns>
    public GroupPrimary? Receive(NodeId from, PrimaryTried tried, Effects effects)
    {
        Invariant.That(
            tried.Nodes.Nodes.Contains(from) && tried.Group == known.Group,
            tried.Nodes.Nodes, from, tried.Group, known.Group);
        if (tried.Nodes.IsAfter(_tried.GetValueOrDefault(from))) _tried[from] = tried.Nodes;
        return Advance(effects);
    }

    /// <summary>Makes an attempt if possible, and returns the primary once all nodes have confirmed it.</summary>
    private GroupPrimary? Advance(Effects effects)
    {
        if (_attempt is null && _now.Nodes.Contains(self)) Try(effects);
        if (_attempt is not { } attempt || known.Last.Number >= attempt.Number) return null;
        foreach (var node in _now.Nodes)
            if (!HasTried(node))
                return null;
        Invariant.That(
            attempt.Nodes == _now.Nodes && known.Tried.Contains(attempt), attempt, _now.Nodes, known.Tried.Count);
        // A primary of a single node ends with that node's disk, and the group may then start afresh.
        if (known.Last.Number == 0 && attempt.Nodes.Count > 1)
            effects.Send((known.Last.Nodes & _guarding) - attempt.Nodes, new FirstPrimaryFormed(known.Group, attempt));
        // Members act before this is persisted. After a crash the primary counts as an attempt that cannot be refuted.
        known = known with { Last = attempt, Tried = [], Disks = [] };
        return attempt;
    }

    private bool HasTried(NodeId node) => _tried.GetValueOrDefault(node) == _now;

    /// <summary>
    /// Ends round one. Once all nodes have reported, and include a majority of the last primary and of each unresolved
    /// attempt, it persists and announces a new attempt.
    /// </summary>
    private void Try(Effects effects)
    {
        Invariant.That(_attempt is null && _now.Nodes.Contains(self), _now.Nodes, self);
        var reports = new List<PrimaryKnown>();
        var nodes = _now.Nodes;
        foreach (var node in nodes)
        {
            if (!_known.TryGetValue(node, out var nodeReport) || nodeReport.Nodes != _now) return;
            reports.Add(nodeReport);
        }

        // A node may not know that it has lost a disk, but the attempts that the others remember show it.
        for (var i = 0; i < reports.Count; i++)
            if (AttemptDisks.IsReplaced(reports[i], reports))
                reports[i] = reports[i] with { MayHaveForgotten = true, HadEmptyDisk = true };

        var own = reports.Single(each => each.From == self);
        // Nodes that could not refute the attempt persist it first. Otherwise it could stay unresolved forever without
        // them.
        if (WouldKnow(own) && reports.Exists(each => !WouldKnow(each) && !HasTried(each.From))) return;

        Invariant.That(reports.Count == nodes.Count, reports.Count, nodes.Count);
        var last = reports.Select(each => each.Last).MaxBy(primary => primary.Number);
        // The reports include this node's own.
        Invariant.That(last.Number >= known.Last.Number, last.Number, known.Last.Number);
        GroupPrimary[] open =
        [
            .. reports.SelectMany(each => each.Tried).Distinct()
                .Where(tried => tried.Number > last.Number && !IsRefuted(tried, reports))
                .OrderBy(tried => tried.Number),
        ];
        // Before the first primary each node names the voters, and their sets may differ after a change of the cluster.
        var lasts = reports.Select(each => each.Last).Where(primary => primary.Number == last.Number).Distinct();
        if (!open.Concat(lasts).All(primary => primary.IsContinuedBy(Knowing(primary, reports)))) return;
        if (open.Length >= MaxTried) return;

        // The new attempt gets a higher number than every earlier one, including those lost with a disk.
        var newest = reports.SelectMany(each => each.Tried).Append(last).Max(primary => primary.Number);
        if (last.Number == 0 && !_guarding.IsEmpty) newest = Math.Max(newest, reports.Max(ForgottenNumbers));
        _attempt = new GroupPrimary(newest + 1, nodes);
        // The unresolved attempts that a new disk copies may have succeeded with the old disk.
        if (!WouldKnow(own) && AttemptDisks.IsReplaced(own, reports)) doubted = newest;
        known = known with { Last = last, Tried = [.. open, _attempt.Value], Disks = AttemptDisks.Oldest(reports) };
        Invariant.That(
            newest >= known.Last.Number && known.Tried.Count <= MaxTried, newest, known.Last.Number, known.Tried.Count);
        effects.Raise(new GroupPrimaryTried(known.Group, _attempt.Value));
        effects.Write(known);
        effects.Send(nodes, new PrimaryTried(known.Group, _now));
    }

    /// <summary>
    /// Returns an upper bound on the numbers of primaries that only the node's earlier disks knew. It also applies to a
    /// node that can form the first primary alone, because no peer can tell that node that its disk is new.
    /// </summary>
    private static ulong ForgottenNumbers(PrimaryKnown report)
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
    private static bool IsRefuted(GroupPrimary tried, List<PrimaryKnown> reports)
    {
        Invariant.That(tried.Number > 0, tried.Number);
        var unknowing = tried.Nodes - Knowing(tried, reports);
        return unknowing.IsEmpty
            ? !reports.Exists(each => tried.Nodes.Contains(each.From) && each.Doubted >= tried.Number)
            : reports.Exists(each => unknowing.Contains(each.From) && WouldKnow(each));
    }

    /// <summary>
    /// Whether a node would remember the attempts in which it took part. A node with a new disk does from its first
    /// attempt on, because that has a greater number than all primaries with the old disk.
    /// </summary>
    private static bool WouldKnow(PrimaryKnown report) =>
        !(report.MayHaveForgotten && report.HadEmptyDisk) || report.Last.Number > 0 || report.Tried.Count > 0;

    /// <summary>
    /// Returns the reporting nodes that count towards a majority of the primary. Every node of a primary has persisted
    /// it, so a node that does not know a formed one has lost its disk, may have forgotten others too, and does not
    /// count. Before the first primary there is nothing to know, so such a node reports itself that it may have
    /// forgotten. It then counts only if no voter is missing that could know more.
    /// </summary>
    private static NodeSet Knowing(GroupPrimary primary, List<PrimaryKnown> reports)
    {
        var nodes = NodeSet.Empty;
        var isVoterMissing = !reports[0].Nodes.Nodes.Contains(primary.Nodes);
        foreach (var each in reports)
        {
            var counts = primary.Number == 0
                ? !(each.MayHaveForgotten && isVoterMissing)
                : each.Last.Number >= primary.Number || each.Tried.Any(tried => tried.Number >= primary.Number);
            if (counts) nodes += each.From;
        }
        return nodes;
    }
}
