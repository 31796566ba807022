using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests;

/// <summary>
/// The real electorates, their change and the witness's ledger, without timers or a network. A view gets as far as the
/// generator lets it. The log is reduced to the set of nodes that hold the last committed write.
/// </summary>
internal sealed class ElectorateModel
{
    private readonly Random _random;
    private readonly ElectorateParticipant[] _nodes;
    private readonly List<ElectorateRecord>[] _disks;
    private readonly ClusterConfiguration[] _files;
    private readonly List<(NodeId From, NodeId To, Event Event)> _inFlight = [];
    private readonly NodeSet _all;
    private GrantLedger _ledger = GrantLedger.Empty;
    private ulong _identity = 1;
    private ulong _epoch;
    private NodeSet _holders;
    private NodeSet _newcomers;
    private NodeSet _behind;

    public ElectorateModel(ClusterConfiguration cluster, int seed)
    {
        (_random, _all, _holders) = (new Random(seed), cluster.MemberNodes, cluster.MemberNodes);
        _nodes = _all.Select(node => new ElectorateParticipant(node, cluster));
        _disks = _all.Select(_ => new List<ElectorateRecord>());
        _files = _all.Select(_ => cluster);
    }

    /// <summary>How many views have had quorum with at most half of the nodes.</summary>
    public int SmallWinners { get; private set; }

    public IReadOnlyList<Electorate> StoredAt(int node) =>
        [.. _disks[node][^1].History.Attempts.Select(attempt => attempt.Electorate)];

    public void GiveFile(NodeSet nodes, ClusterConfiguration file)
    {
        foreach (var node in nodes) _files[node.Index] = file;
    }

    public void WipeWitness() => (_ledger, _identity) = (GrantLedger.Empty, _identity + 1);

    /// <summary>One at a time, as the manual demands.</summary>
    public void WipeDisk(NodeId node)
    {
        if (!_behind.IsEmpty || _all.Count < 2) return;
        _disks[node.Index].Clear();
        (_newcomers, _behind, _holders) = (_newcomers + node, _behind + node, _holders - node);
    }

    /// <summary>These nodes restart and form a view, which ends after so many events.</summary>
    /// <param name="heirs">The other members leave cleanly, unless it is empty.</param>
    /// <returns>Whether it had quorum.</returns>
    public bool Form(NodeSet members, int events = int.MaxValue, NodeSet heirs = default)
    {
        var view = ViewOf(members);
        if (!Wins(view, ref _ledger)) return false;
        if (2 * members.Count <= _all.Count) SmallWinners++;
        foreach (var node in members) _nodes[node.Index].OnInstalled(view);
        foreach (var node in view.Newcomers) Do(node, _nodes[node.Index].OnQuorumConfirmed);
        _newcomers -= members;
        if (!CanRead(view, members)) return true;
        foreach (var node in members)
        {
            _inFlight.Add((node, node, new LogCaughtUp(view.Id)));
            _inFlight.Add((node, node, new WitnessSeen(_identity)));
        }

        if (!heirs.IsEmpty) _inFlight.Add((view.Coordinator, view.Coordinator, new HandoverWanted(view.Id, heirs)));
        Run(view, events);
        _inFlight.Clear();
        return true;
    }

    /// <summary>Of all sets that could form a view now, no two disjoint ones win, and none misses a write.</summary>
    public void CheckEverySplit()
    {
        var earlier = SubsetsOf(_all).Select(ViewOf).ToList();
        var later = SubsetsOf(_all).Select(ViewOf).ToList();
        foreach (var view in earlier)
        {
            var ledger = _ledger;
            if (!Wins(view, ref ledger)) continue;
            foreach (var rival in later.Where(each => !each.Nodes.Overlaps(view.Nodes)))
                if (Wins(rival, ref ledger))
                    Assert.Fail($"both {view} and {rival} win");
            if (!_holders.IsEmpty && view.Nodes - _holders is { IsEmpty: false } stale && CanRead(view, stale))
                Assert.Fail($"{stale} of {view} would go on without the write on {_holders}");
        }
    }

    private static IEnumerable<NodeSet> SubsetsOf(NodeSet nodes)
    {
        for (var bits = nodes.Bits; bits != 0; bits = (bits - 1) & nodes.Bits) yield return new NodeSet(bits);
    }

    private void Run(View view, int events)
    {
        var (quorum, caughtUp) = (QuorumOf(view), NodeSet.Empty);
        for (; events > 0 && _inFlight.Count > 0; events--)
        {
            var (from, to, _) = _inFlight[_random.Next(_inFlight.Count)];
            var first = _inFlight.FindIndex(each => each.From == from && each.To == to);
            var happened = _inFlight[first].Event;
            _inFlight.RemoveAt(first);
            if (happened is LogCaughtUp)
            {
                if (view.Electorates is not null) Do(to, _nodes[to.Index].OnCaughtUp);
                // It has the writes of earlier views, but perhaps none of this one.
                if (!_holders.IsEmpty && !IsWriteQuorum(caughtUp)) _holders += to;
                (caughtUp, _behind) = (caughtUp + to, _behind - to);
            }
            else if (happened is ElectorateEstablished established && to == view.Coordinator)
            {
                quorum = quorum?.WithEstablished(established.Electorate);
            }

            Do(to, effects => _nodes[to.Index].Step(new Input(default, from, happened), effects));
            if (IsWriteQuorum(caughtUp))
                _holders = SubsetsOf(caughtUp).Where(IsWriteQuorum).MinBy(each => (each.Count, _random.Next()));
        }

        bool IsWriteQuorum(NodeSet nodes) => quorum?.IsWriteQuorum(nodes) ?? IsMajority(nodes);
    }

    private void Do(NodeId node, Action<Effects> step)
    {
        var effects = new Effects();
        step(effects);
        for (var i = 0; i < effects.Count; i++)
        {
            var effect = effects[i];
            if (effect.Event is ElectorateRecord record) _disks[node.Index] = [record];
            else if (effect.Kind != EffectKind.Send) _inFlight.Add((node, node, effect.Event));
            else _inFlight.AddRange(effect.To.Select(to => (node, to, effect.Event)));
        }
    }

    private View ViewOf(NodeSet members)
    {
        var proposal = new Proposal(new Propose(++_epoch, members, [], FeatureLevel.Electorates));
        foreach (var id in members)
        {
            var node = _nodes[id.Index] = new ElectorateParticipant(id, _files[id.Index]);
            node.Restore(new Started(1, _disks[id.Index]));
            node.OnPromised(new ViewId(_epoch, members.Lowest), members, _files[id.Index], FeatureLevel.Electorates);
            proposal.AddAcceptance(id, new Accept(
                _epoch, 1, 0, 0, new ulong[_all.Count], _newcomers.Contains(id), FeatureLevel.Electorates,
                Electorates: node.Report));
        }

        return proposal.BuildView(members.Lowest, NodeSet.Empty, _files[0], quorateView: null);
    }

    private bool Wins(View view, ref GrantLedger ledger)
    {
        if (QuorumOf(view) is not { } quorum) return view.Nodes == _all || IsMajority(view.Nodes - _newcomers);
        if (quorum.VoteRequest is not { } claim) return !quorum.Ruling.IsLost;
        if (claim.Identities is not [var identity]) return false;
        var report = new PartitionReport(
            0, view.Id, view.Nodes, PartitionState.Inquorate, default, new(identity, claim.Known, claim.Keepers));
        if (ledger.CheckClaim(report, _identity).Outcome != VoteOutcome.Granted) return false;
        ledger = ledger.WithGrant(report);
        return true;
    }

    private bool CanRead(View view, NodeSet asked) =>
        QuorumOf(view)?.IsReadQuorum(asked, asked & _behind) ?? (asked == _all || IsMajority(asked - _behind));

    private ViewQuorum? QuorumOf(View view) => ViewQuorum.ForView(view, _files[view.Coordinator.Index]);

    private bool IsMajority(NodeSet nodes) => new Votes(_files[0].Nodes).IsMajority(nodes);
}
