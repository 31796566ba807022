using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks which nodes have ended their daemon and left resources running (paper 4.4.3). Such a node is not off, and no
/// watchdog resets it. It stops its watchdog only once a majority has stored that it detaches, so that every later
/// quorum knows.
/// </summary>
/// <remarks>
/// A later incarnation does not void the fact by joining, because it may die before its watchdog runs. It revokes the
/// fact itself, once it holds a lease.
/// </remarks>
internal sealed class Detachments(OffKnowledge off)
{
    // The newest detach record of each node, by node index.
    private readonly SortedDictionary<int, DetachRecord> _records = [];
    private DetachedNodes _away = DetachedNodes.None;

    // The resources that this node leaves running; null unless it is detaching.
    private IReadOnlyList<InstanceState>? _announced;

    // The members that have stored this node's announcement, and the view in which they did.
    private (ViewId View, NodeSet By) _stored;

    // The nodes whose announcement this incarnation has received itself.
    private NodeSet _witnessed;
    private bool _hasHeldLease;

    public IReadOnlyList<DetachFact> Facts =>
        _records.Count == 0 ? [] : [.. _records.Values.Select(each => each.Fact)];

    /// <summary>The detached nodes outside the view; the same object while nothing changes.</summary>
    public DetachedNodes Away
    {
        get
        {
            if (_records.Count == 0 || off.View is not { } view) return _away;
            var nodes = NodeSet.Empty;
            var current = new List<DetachRecord>();
            foreach (var record in _records.Values)
            {
                var (node, incarnation, isDetached) = record.Fact;
                if (!isDetached || view.Contains(node) || !Cluster.AllNodes.Contains(node)) continue;
                var hasEnded = off.Facts.Any(each => each.Node == node && each.Life >= incarnation);
                if (hasEnded) continue;
                nodes += node;
                // The record's resource states hold only if the node has not started again since.
                if (incarnation >= view.LastLifeOf(node)) current.Add(record);
            }

            nodes -= off.KnownOff;
            current.RemoveAll(each => !nodes.Contains(each.Fact.Node));
            if (nodes != _away.Nodes || !current.SequenceEqual(_away.Records)) _away = new(nodes, current);
            return _away;
        }
    }

    /// <summary>
    /// The detached nodes whose daemon has ended, which for quorum, the log and locks is the same as leaving. In a
    /// pair, each node may have stored that the other detached, so the fact counts only in the incarnation that
    /// received the announcement.
    /// </summary>
    public NodeSet Ended
    {
        get
        {
            var nodes = Away.Records.Aggregate(NodeSet.Empty, (all, each) => all + each.Fact.Node);
            return PairRules.PeerMayWorkUnseen(Cluster) ? nodes & _witnessed : nodes;
        }
    }

    private ClusterConfiguration Cluster => off.Configuration;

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
            case DetachAnnounced announced when off.View is { } view && IsFromMember(input.From, announced.View):
                OnAnnounced(input.From, announced, view, effects);
                break;
            case DetachStored stored when off.View is { } view && IsFromMember(input.From, stored.View):
                OnStored(input.From, view, effects);
                break;
        }
    }

    private void OnResourcesLeftRunning(ResourcesLeftRunning left, Effects effects)
    {
        _announced = left.Instances;
        Announce(off.View?.Nodes ?? NodeSet.Empty, effects);
    }

    private void OnLeaseHeld(Effects effects)
    {
        _hasHeldLease = true;
        Reattach(effects);
    }

    public void OnQuorumDecided(View view, Effects effects)
    {
        Reattach(effects);
        Announce(view.Nodes, effects);
    }

    /// <summary>Stores those of a peer's detach facts that are newer than the ones that this node has.</summary>
    public void Learn(IReadOnlyList<DetachFact> facts, Effects effects)
    {
        if (facts.Count == 0 || off.View is not { Level: >= FeatureLevel.Detaching }) return;
        foreach (var fact in facts)
            if (!_records.TryGetValue(fact.Node.Index, out var known) || known.Fact.IsOlderThan(fact))
                Store(fact, instances: [], effects);
    }

    /// <summary>
    /// Repeats this node's announcement to the sender of a notice. The first one may have arrived before the view, and
    /// the notice shows that the sender has the view now.
    /// </summary>
    public void OnNotice(NodeId from, Effects effects)
    {
        Reattach(effects);
        if (off.View?.Contains(from) == true) Announce(NodeSet.Of(from), effects);
    }

    private bool IsFromMember(NodeId from, ViewId view) => off.View?.Id == view && off.View.Contains(from);

    private void Announce(NodeSet to, Effects effects)
    {
        if (_announced is not null && off.View is { } view) effects.Send(to, new DetachAnnounced(view.Id, _announced));
    }

    private void OnAnnounced(NodeId from, DetachAnnounced announced, View view, Effects effects)
    {
        Store(new DetachFact(from, view.IncarnationOf(from), IsDetached: true), announced.Instances, effects);
        _witnessed += from;
        effects.Send(from, new DetachStored(view.Id));
    }

    /// <summary>
    /// Counts a member's acknowledgement of this node's announcement, and raises <see cref="DetachRecorded"/> once all
    /// members have sent one.
    /// </summary>
    private void OnStored(NodeId from, View view, Effects effects)
    {
        var storedBefore = _stored.View == view.Id ? _stored.By : NodeSet.Empty;
        _stored = (view.Id, storedBefore + from);
        var members = view.Nodes - view.Remotes;
        if (!_stored.By.Contains(members + off.Self)) return;
        // Quorum is not enough: half of the nodes may have it, and it could later pass to nodes that missed the
        // announcement.
        var isMajority = off.IsQuorate && (ViewQuorum.Of(view, Cluster)?.MeetsAllLaterQuorums
            ?? (members.Count > 1 || new Votes(Cluster.Nodes).IsMajority(members)));
        effects.Raise(new DetachRecorded(view.Id, isMajority));
    }

    /// <summary>
    /// Revokes an earlier incarnation's detachment once this one has quorum and, if it has a watchdog, has held a
    /// lease.
    /// </summary>
    private void Reattach(Effects effects)
    {
        if (!_records.TryGetValue(off.Self.Index, out var own) || !own.Fact.IsDetached) return;
        if (!off.IsQuorate || off.View is not { } view || own.Fact.Incarnation >= view.IncarnationOf(off.Self)) return;
        if (!_hasHeldLease && Cluster.WatchdogOf(off.Self) is not null) return;
        Store(new DetachFact(off.Self, view.IncarnationOf(off.Self), IsDetached: false), instances: [], effects);
        off.Notify(effects);
        effects.Raise(new Reattached());
    }

    private void Store(DetachFact fact, IReadOnlyList<InstanceState> instances, Effects effects)
    {
        var record = new DetachRecord(fact, instances);
        if (_records.TryGetValue(fact.Node.Index, out var known) && (known == record || fact.IsOlderThan(known.Fact)))
            return;
        _witnessed -= fact.Node;
        _records[fact.Node.Index] = record;
        effects.Write(record);
    }
}
