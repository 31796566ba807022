using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks which nodes have ended their daemon and left resources running (paper 4.4.3). Such a node is not off, and no
/// watchdog resets it. A node stops its watchdog only once a majority has stored that it detaches, so that no later
/// quorum wrongly assumes that the watchdog has reset the node.
/// </summary>
/// <remarks>
/// <para>
/// A node detaches in three steps. It sends <see cref="DetachAnnounced"/> to the nodes of its view, with the states of
/// its resources. Each receiver stores a "detach fact" (which incarnation of which node has detached) and replies with
/// <see cref="DetachStored"/>. When all members have replied, the node raises <see cref="DetachRecorded"/>. Members
/// also pass the facts on in their "notices", the messages in which they share what they know about fencing.
/// </para>
/// <para>
/// The fact stays valid when a later incarnation of the node joins, because that incarnation may die before its
/// watchdog runs. Once it has held a watchdog lease, which shows that the watchdog runs, the new incarnation revokes
/// the fact ("reattaches").
/// </para>
/// </remarks>
internal sealed class Detachments(FencingState state)
{
    // The newest detach record of each node, by node index.
    private readonly SortedDictionary<int, DetachRecord> _records = [];

    // The last value of Detached.
    private DetachedNodes _cachedSnapshot = DetachedNodes.None;

    // The resources that this node leaves running; null unless it is detaching.
    private IReadOnlyList<InstanceState>? _resourcesLeftRunning;

    // The members that have stored this node's announcement, and the view in which they did.
    private (ViewId View, NodeSet By) _acknowledgements;

    // The nodes whose stored fact comes from an announcement that this incarnation has received itself, and not from
    // the disk or from another member.
    private NodeSet _announcedDirectly;

    // Whether this incarnation has held a watchdog lease at some time.
    private bool _hasHeldLease;

    public IReadOnlyList<DetachFact> Facts =>
        _records.Count == 0 ? [] : [.. _records.Values.Select(each => each.Fact)];

    /// <summary>
    /// The detached nodes that are outside the view and not known off, with the records that still describe their
    /// resources. Returns the same object while nothing changes.
    /// </summary>
    public DetachedNodes Detached
    {
        get
        {
            if (_records.Count == 0 || state.View is not { } view) return _cachedSnapshot;
            var nodes = NodeSet.Empty;
            var currentRecords = new List<DetachRecord>();
            foreach (var record in _records.Values)
            {
                var (node, incarnation, isDetached) = record.Fact;
                if (!isDetached || view.Contains(node) || !Cluster.AllNodes.Contains(node)) continue;
                // Skip a node whose detached incarnation has been switched off since. An off fact records that the
                // incarnation that it names (Life), and all earlier ones, have ended.
                var hasEnded = state.OffFacts.Any(each => each.Node == node && each.Life >= incarnation);
                if (hasEnded) continue;
                nodes += node;
                // The record's resource states hold only if the node has not started again since.
                var isLatestIncarnation = incarnation >= view.LastLifeOf(node);
                if (isLatestIncarnation) currentRecords.Add(record);
            }

            nodes -= state.KnownOff;
            currentRecords.RemoveAll(each => !nodes.Contains(each.Fact.Node));
            if (nodes != _cachedSnapshot.Nodes || !currentRecords.SequenceEqual(_cachedSnapshot.Records))
                _cachedSnapshot = new(nodes, currentRecords);
            return _cachedSnapshot;
        }
    }

    /// <summary>
    /// The detached nodes that are not known to have started a daemon again. Quorum, the log and locks treat them like
    /// nodes that have left.
    /// </summary>
    public NodeSet EndedDaemons
    {
        get
        {
            var nodes = Detached.Records.Aggregate(NodeSet.Empty, (all, each) => all + each.Fact.Node);
            // In a two-node cluster, the peer may have restarted and run alone since it detached, so each node may have
            // stored that the other detached. There a fact counts only if this incarnation received the announcement.
            return PairRules.MayPeerHaveRunAlone(Cluster) ? nodes & _announcedDirectly : nodes;
        }
    }

    private ClusterConfiguration Cluster => state.Configuration;

    public void Restore(DetachRecord record) => _records[record.Fact.Node.Index] = record;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ResourcesLeftRunning left:
                OnResourcesLeftRunning(left, effects);
                break;
            case LeaseChanged { IsHeld: true }:
                OnLeaseHeld(effects);
                break;
            case DetachAnnounced announced when state.View is { } view && IsFromCurrentView(input.From, announced.View):
                OnAnnounced(input.From, announced, view, effects);
                break;
            case DetachStored stored when state.View is { } view && IsFromCurrentView(input.From, stored.View):
                OnAcknowledged(input.From, view, effects);
                break;
        }
    }

    private void OnResourcesLeftRunning(ResourcesLeftRunning left, Effects effects)
    {
        _resourcesLeftRunning = left.Instances;
        SendAnnouncement(state.View?.Nodes ?? NodeSet.Empty, effects);
    }

    private void OnLeaseHeld(Effects effects)
    {
        _hasHeldLease = true;
        ReattachIfReady(effects);
    }

    public void OnQuorumDecided(View view, Effects effects)
    {
        ReattachIfReady(effects);
        SendAnnouncement(view.Nodes, effects);
    }

    /// <summary>Stores those of a peer's detach facts that are newer than the ones that this node has.</summary>
    public void MergeFacts(IReadOnlyList<DetachFact> facts, Effects effects)
    {
        if (facts.Count == 0 || state.View is not { Level: >= FeatureLevel.Detaching }) return;
        foreach (var fact in facts)
            if (!_records.TryGetValue(fact.Node.Index, out var storedRecord) || storedRecord.Fact.IsOlderThan(fact))
                StoreFact(fact, instances: [], effects);
    }

    /// <summary>
    /// Repeats this node's announcement to the sender of a notice. The first announcement may have reached that node
    /// before it had installed the view, and so have been ignored. The notice shows that it has the view now.
    /// </summary>
    public void OnNotice(NodeId from, Effects effects)
    {
        ReattachIfReady(effects);
        if (state.View?.Contains(from) == true) SendAnnouncement(NodeSet.Of(from), effects);
    }

    private bool IsFromCurrentView(NodeId from, ViewId view) => state.View?.Id == view && state.View.Contains(from);

    private void SendAnnouncement(NodeSet to, Effects effects)
    {
        if (_resourcesLeftRunning is not null && state.View is { } view)
            effects.Send(to, new DetachAnnounced(view.Id, _resourcesLeftRunning));
    }

    private void OnAnnounced(NodeId from, DetachAnnounced announced, View view, Effects effects)
    {
        StoreFact(new DetachFact(from, view.IncarnationOf(from), IsDetached: true), announced.Instances, effects);
        _announcedDirectly += from;
        effects.Send(from, new DetachStored(view.Id));
    }

    /// <summary>
    /// Counts a member's acknowledgement of this node's announcement, and raises <see cref="DetachRecorded"/> once all
    /// members have sent one.
    /// </summary>
    private void OnAcknowledged(NodeId from, View view, Effects effects)
    {
        var storedBefore = _acknowledgements.View == view.Id ? _acknowledgements.By : NodeSet.Empty;
        _acknowledgements = (view.Id, storedBefore + from);
        var members = view.Nodes - view.Remotes;
        if (!_acknowledgements.By.Contains(members + state.Self)) return;

        // Every later quorum must include a node that has stored the announcement. Having quorum now is not enough: a
        // view with exactly half of the votes may have quorum, and the other half could get quorum later.
        var isKnownToLaterQuorums = state.IsQuorate && OverlapsLaterQuorums(view, members);
        effects.Raise(new DetachRecorded(view.Id, isKnownToLaterQuorums));
    }

    /// <summary>
    /// Whether every later quorum includes one of the members of this quorate view.
    /// </summary>
    private bool OverlapsLaterQuorums(View view, NodeSet members)
    {
        if (ViewQuorum.ForView(view, Cluster) is { } quorum) return quorum.OverlapsAllLaterQuorums;
        // No quorum rules are available for the view. Assume an overlap, unless a single member has quorum without a
        // majority, as one node of a two-node cluster may.
        return members.Count > 1 || new Votes(Cluster.Nodes).IsMajority(members);
    }

    /// <summary>
    /// Revokes an earlier incarnation's detachment once this one has quorum and, if it has a watchdog, has held a
    /// lease.
    /// </summary>
    private void ReattachIfReady(Effects effects)
    {
        if (!_records.TryGetValue(state.Self.Index, out var ownRecord) || !ownRecord.Fact.IsDetached) return;
        if (!state.IsQuorate || state.View is not { } view) return;
        var isOfEarlierIncarnation = ownRecord.Fact.Incarnation < view.IncarnationOf(state.Self);
        if (!isOfEarlierIncarnation) return;
        var awaitsLease = !_hasHeldLease && Cluster.FindWatchdog(state.Self) is not null;
        if (awaitsLease) return;
        StoreFact(
            new DetachFact(state.Self, view.IncarnationOf(state.Self), IsDetached: false), instances: [], effects);
        state.SendNotice(effects);
        effects.Raise(new Reattached());
    }

    /// <summary>Stores a fact on disk, unless the same record or a newer fact is stored already.</summary>
    private void StoreFact(DetachFact fact, IReadOnlyList<InstanceState> instances, Effects effects)
    {
        var record = new DetachRecord(fact, instances);
        if (_records.TryGetValue(fact.Node.Index, out var storedRecord)
            && (storedRecord == record || fact.IsOlderThan(storedRecord.Fact)))
            return;
        // The new fact may come from another member. If it was announced directly, OnAnnounced adds the node again.
        _announcedDirectly -= fact.Node;
        _records[fact.Node.Index] = record;
        effects.Write(record);
    }
}
