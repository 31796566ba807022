using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Executes one <see cref="Chaos"/>: chooses the enabled kinds, injects random faults until its time is over, and then
/// heals the cluster. It acts only through ordinary verbs, so that its faults are reported, undone and shrunk like
/// those written in a scenario.
/// </summary>
internal sealed class ChaosRun(StepRun run, Chaos chaos, Action done)
{
    /// <summary>The largest random factor by which a run multiplies the weight of a kind.</summary>
    private const int MaxWeightFactor = 4;

    /// <summary>A duration longer than any run, so that a node that is left frozen does not resume by itself.</summary>
    private static readonly TimeSpan Forever = TimeSpan.FromDays(100);

    /// <summary>After this time, every request issued during the chaos has been carried out or abandoned.</summary>
    private static readonly TimeSpan LastOrders = TimeSpan.FromSeconds(90);

    private readonly IStage _stage = run.Stage;
    private readonly RandomSource _random = run.RandomSource;
    private readonly NodeSet _all = run.Stage.Cluster.AllNodes;
    private readonly List<ChaosShare> _on = [];
    private SpanDistribution _gap = SpanDistribution.Zero;
    private NodeSet _spoilt;
    private TimeSpan _end;
    private int _openRestarts;

    public void Begin()
    {
        var lasts = _random.DrawTime(run.Lasts ?? SpanDistribution.Zero);
        ChooseKinds();
        var mean = new TimeSpan(_random.Between(chaos.MeanGap.Ticks / 2, chaos.MeanGap.Ticks * 2));
        _gap = new SpanDistribution(DistributionKind.Exponential, mean, TimeSpan.Zero);
        _end = _stage.Now + lasts;
        var names = string.Join(", ", _on.Select(share => share.Kind.Name));
        _stage.Report(
            "chaos", node: null, $"chaos begins, a fault every {(long)mean.TotalMilliseconds} ms or so: {names}");
        Next();

        // Defer once more, so that faults that last exactly until the end are undone first, in the same tick.
        _stage.After(lasts, () => _stage.After(TimeSpan.Zero, End));
    }

    /// <summary>
    /// Enables a random subset of the kinds. Faults that would mask a bug are then absent from some runs, and the
    /// enabled ones are frequent.
    /// </summary>
    private void ChooseKinds()
    {
        foreach (var share in chaos.Mix)
            if (_random.CoinFlip())
                _on.Add(share with { Weight = share.Weight * (int)_random.Between(1, MaxWeightFactor) });
        if (_on.Count == 0 && chaos.Mix.Count > 0) _on.Add(chaos.Mix[(int)_random.Below(chaos.Mix.Count)]);
    }

    private void Next()
    {
        var gap = _random.DrawTime(_gap);
        if (_on.Count > 0 && _stage.Now + gap < _end) _stage.After(gap, Strike);
    }

    private void Strike()
    {
        // Sometimes power a fenced node back on. Otherwise there would soon be no node left to hit.
        var dark = Find(node => !_stage.Facts.HasPower(node));
        if (!dark.IsEmpty && _random.CoinFlip())
            Do(new PowerOn(NodeSelector.Of(NodeChooser.Draw(dark, count: 1, _random))));
        var draw = new ChaosDraw(_stage.Cluster, _random.Below, _end - _stage.Now);
        var action = DrawKind().Draw(draw);
        if (action.Verb is Restart) _openRestarts++;
        var verb = action.Verb is DiskFault { IsDamage: true } damage ? WithinBudget(damage) : action.Verb;
        Do(verb, action.For, () =>
        {
            if (action.Verb is Restart) _openRestarts--;
        });
        Next();
    }

    /// <summary>
    /// Limits disk damage to a minority of the nodes. Once that limit is reached, the same nodes are hit again. A node
    /// with a damaged store may never start again, so the limit applies whenever progress is required at the end. It
    /// always applies to replaced disks, because a cluster cannot remember more than its disks do.
    /// </summary>
    private DiskFault WithinBudget(DiskFault damage)
    {
        if (chaos.Then == ChaosEnd.Nothing && damage.How != DiskFaultKind.Replaced) return damage;
        var hit = NodeChooser.Draw(_all, count: 1, _random);
        if (!IsEnough(_all - (_spoilt | hit))) hit = _spoilt;
        _spoilt |= hit;
        return damage with { Nodes = NodeSelector.Of(hit) };
    }

    /// <summary>Returns whether these nodes can continue without the others, assuming that they win a tie.</summary>
    private bool IsEnough(NodeSet nodes)
    {
        var cluster = _stage.Cluster;
        if (cluster.Quorum.TwoNode) return nodes.Overlaps(cluster.MemberNodes);

        // The weight is positive for a majority, and zero for a tie, which only a quorum rule can break.
        var minWeight = cluster.Quorum.HasRules ? 0 : 1;
        return MostVotes.Weigh(nodes, cluster) >= minWeight;
    }

    /// <summary>
    /// Like <see cref="IsEnough"/>, but considers <c>wait-for-all</c>, with which some members can keep quorum but
    /// may be unable to gain it.
    /// </summary>
    private bool CanHaveQuorum(NodeSet nodes) => IsEnough(nodes)
        && (_stage.Cluster.Quorum is { WaitForAll: false, TwoNode: false }
            || nodes.Contains(_stage.Cluster.MemberNodes)
            || Find(_stage.Facts.Quorate).Overlaps(nodes & _stage.Cluster.MemberNodes));

    private ChaosKind DrawKind()
    {
        var sum = 0;
        foreach (var share in _on) sum += share.Weight;
        var drawn = _random.Below(sum);
        foreach (var share in _on)
        {
            drawn -= share.Weight;
            if (drawn < 0) return share.Kind;
        }
        throw new InvariantViolation("no kind was drawn");
    }

    private void End()
    {
        _stage.Report("chaos", node: null, "chaos ends");
        if (chaos.Then != ChaosEnd.Nothing)
        {
            Do(new Heal(NodeSelector.All));

            // Abandon no node during a restart, because the restarted node would come back anyway.
            var core = chaos.Then == ChaosEnd.HealCore && _openRestarts == 0 ? DrawCore() : _all;
            Abandon(core, _all - core);
            Recover(core);
            if (chaos.Then == ChaosEnd.SickNode) Degrade();
        }

        done();
    }

    /// <summary>
    /// Gives a node that the others can do without a bad link, a slow processor or a slow disk, for the rest of the
    /// run.
    /// </summary>
    private void Degrade()
    {
        var spare = Find(node => IsEnough(_all - node - _spoilt));
        if (spare.IsEmpty) return;
        var node = NodeSelector.Of(NodeChooser.Draw(spare, count: 1, _random));
        var draw = new ChaosDraw(_stage.Cluster, _random.Below, Forever);
        var bad =
            new LinkChange { Latency = draw.UpTo(leastMs: 5, mostMs: 2_000), Loss = draw.Percent(least: 1, most: 60) };
        // Heavy-tailed delays: the node sometimes stalls for seconds, like a machine that swaps.
        var bursts = new SpanDistribution(
            DistributionKind.Pareto, TimeSpan.FromMilliseconds(2), TimeSpan.Zero, ShapeThousandths: 1_100);
        Do(
            _random.OneOf<Verb>(
                new ChangeLink(new LinkRule(node, NodeSelector.All, BothWays: true, bad)),
                new Slow(node, draw.UpTo(leastMs: 5, mostMs: 400)),
                new Slow(node, bursts),
                new DiskFault(node, DiskFaultKind.Slow, draw.UpTo(leastMs: 100, mostMs: 3_000))),
            Forever);
    }

    /// <summary>
    /// Picks a random core: adds nodes in random order until they can have quorum, and perhaps some more. Of two nodes,
    /// one may be enough. Nodes whose stores are damaged, or will be by their next write, come last, because they may
    /// never start again.
    /// </summary>
    private NodeSet DrawCore()
    {
        var core = NodeSet.Empty;
        var sound = Find(node => !_stage.Acts.IsStoreDamaged(node)) - _spoilt;
        while (core != _all)
        {
            if (CanHaveQuorum(core) && _random.CoinFlip()) break;
            // Prefer intact stores. Next prefer stores that a crash has only torn, since they are repaired at startup.
            // Disks that a fault has damaged come last, since an empty disk's vote does not count.
            var candidates = sound - core;
            if (candidates.IsEmpty) candidates = _all - _spoilt - core;
            if (candidates.IsEmpty) candidates = _all - core;
            core |= NodeChooser.Draw(candidates, count: 1, _random);
        }

        return core;
    }

    /// <summary>
    /// Takes each node outside the core away for good, in one of four random ways: powered off, killed, paused or
    /// partitioned.
    /// </summary>
    private void Abandon(NodeSet core, NodeSet rest)
    {
        var groups = new List<NodeSet> { _all };
        foreach (var node in rest)
        {
            var named = NodeSelector.Of(NodeSet.Of(node));
            switch (_random.Below(4))
            {
                case 0:
                    Do(new PowerOff(named));
                    break;
                case 1:
                    Do(new Kill(named, DownFor: null, KilledProcess.Daemon));
                    break;
                case 2:
                    Do(new Pause(named), Forever);
                    break;
                default:
                    groups[0] -= node;
                    groups.Add(NodeSet.Of(node));
                    break;
            }
        }

        if (groups.Count > 1) Do(new Partition(PartitionShape.Groups, groups));
        if (rest.IsEmpty) return;
        var cluster = _stage.Cluster;
        _stage.Report("core", node: null, $"{cluster.NamesOf(core)} must go on without {cluster.NamesOf(rest)}");
    }

    private void SwitchOn(NodeSet core)
    {
        var dark = Find(node => !_stage.Facts.HasPower(node)) & core;
        if (!dark.IsEmpty) Do(new PowerOn(NodeSelector.Of(dark)));
    }

    private void Recover(NodeSet core)
    {
        Revive(core);

        // A fencing request or a write that will fail may still be in progress, so revive the nodes once more later. A
        // run that ended before that, with too few nodes up, would say nothing about invariant L1.
        var hasChecked = false;
        _stage.IsRecoveryPending = () => !hasChecked && !CanHaveQuorum(Find(_stage.Facts.IsUp) & core);
        _stage.After(LastOrders, () =>
        {
            hasChecked = true;
            Revive(core);
        });
    }

    private void Revive(NodeSet core)
    {
        SwitchOn(core);
        var dead = Find(node => _stage.Acts.HasBooted(node) && !_stage.Facts.IsUp(node)) & core;
        if (!dead.IsEmpty) Do(new Restart(NodeSelector.Of(dead), SpanDistribution.Zero));
    }

    private NodeSet Find(Predicate<NodeId> matters)
    {
        var found = NodeSet.Empty;
        foreach (var node in _all)
            if (matters(node))
                found += node;
        return found;
    }

    private void Do(Verb verb, TimeSpan? lasts = null, Action? ended = null) => run.Do(
        verb, lasts is { } span ? SpanDistribution.Fixed(span) : null, ended ?? (() => { }));
}
