using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Executes one <see cref="Chaos"/> step of a scenario: chooses the kinds of fault to enable, injects random faults
/// until the step's time is over, and then heals the cluster. It acts only through ordinary verbs, so that its faults
/// are reported, undone and minimized after a failure just like those written in a scenario.
/// </summary>
/// <remarks>
/// Depending on <c>Chaos.Then</c>, the end leaves the faults in place, heals all nodes, heals all but one that stays
/// degraded, or heals only a "core": a random set of nodes that can have quorum, and must go on without the rest.
/// </remarks>
internal sealed class ChaosRun(StepExecution execution, Chaos chaos, Action onDone)
{
    /// <summary>The largest random factor by which a run multiplies the weight of a kind.</summary>
    private const int MaxWeightFactor = 4;

    /// <summary>A duration longer than any run, so that a node that is left frozen does not resume by itself.</summary>
    private static readonly TimeSpan Forever = TimeSpan.FromDays(100);

    /// <summary>After this time, every request issued during the chaos has been carried out or abandoned.</summary>
    private static readonly TimeSpan RequestDrainTime = TimeSpan.FromSeconds(90);

    private readonly IScenarioHost _host = execution.Host;
    private readonly RandomSource _random = execution.RandomSource;
    private readonly NodeSet _allNodes = execution.Host.Cluster.AllNodes;
    private readonly List<ChaosShare> _enabledKinds = [];

    // The distribution of the time between two faults.
    private SpanDistribution _gapDistribution = SpanDistribution.Zero;

    // The nodes whose disks LimitDiskDamage has chosen for permanent damage.
    private NodeSet _damagedNodes;
    private TimeSpan _endsAt;

    // The number of injected restarts that have not ended yet.
    private int _pendingRestarts;

    public void Begin()
    {
        var duration = _random.DrawTime(execution.Duration ?? SpanDistribution.Zero);
        ChooseKinds();
        var mean = new TimeSpan(_random.Between(chaos.MeanGap.Ticks / 2, chaos.MeanGap.Ticks * 2));
        _gapDistribution = new SpanDistribution(DistributionKind.Exponential, mean, TimeSpan.Zero);
        _endsAt = _host.Now + duration;
        var names = string.Join(", ", _enabledKinds.Select(share => share.Kind.Name));
        _host.Report(
            "chaos", node: null, $"chaos begins, a fault every {(long)mean.TotalMilliseconds} ms or so: {names}");
        ScheduleNextFault();

        // Defer once more, so that faults that last exactly until the end are undone first, in the same tick.
        _host.Schedule(duration, () => _host.Schedule(TimeSpan.Zero, End));
    }

    /// <summary>
    /// Enables a random subset of the kinds. Faults that would mask a bug are then absent from some runs, and the
    /// enabled ones are frequent.
    /// </summary>
    private void ChooseKinds()
    {
        foreach (var share in chaos.Mix)
            if (_random.CoinFlip())
                _enabledKinds.Add(share with { Weight = share.Weight * (int)_random.Between(1, MaxWeightFactor) });
        if (_enabledKinds.Count == 0 && chaos.Mix.Count > 0)
            _enabledKinds.Add(chaos.Mix[(int)_random.Below(chaos.Mix.Count)]);
    }

    private void ScheduleNextFault()
    {
        var gap = _random.DrawTime(_gapDistribution);
        if (_enabledKinds.Count > 0 && _host.Now + gap < _endsAt) _host.Schedule(gap, InjectFault);
    }

    private void InjectFault()
    {
        // Sometimes power a fenced node back on. Otherwise there would soon be no node left to hit.
        var poweredOff = FindNodes(node => !_host.Facts.HasPower(node));
        if (!poweredOff.IsEmpty && _random.CoinFlip())
            RunVerb(new PowerOn(NodeSelector.Of(NodeSelectorResolver.PickRandom(poweredOff, count: 1, _random))));
        var draw = new ChaosDraw(_host.Cluster, _random.Below, _endsAt - _host.Now);
        var fault = ChooseRandomKind().Draw(draw);
        if (fault.Verb is Restart) _pendingRestarts++;
        var verb = fault.Verb is DiskFault { IsDamage: true } damage ? LimitDiskDamage(damage) : fault.Verb;
        RunVerb(verb, fault.For, () =>
        {
            if (fault.Verb is Restart) _pendingRestarts--;
        });
        ScheduleNextFault();
    }

    /// <summary>
    /// Limits disk damage to a minority of the nodes. Once that limit is reached, the same nodes are hit again. A node
    /// with a damaged store may never start again, so the limit applies whenever the cluster must recover after the
    /// chaos. For replaced disks the limit always applies, because replacing most disks would lose committed data.
    /// </summary>
    private DiskFault LimitDiskDamage(DiskFault damage)
    {
        if (chaos.Then == ChaosEnd.Nothing && damage.How != DiskFaultKind.Replaced) return damage;
        var targets = NodeSelectorResolver.PickRandom(_allNodes, count: 1, _random);
        if (!HasEnoughVotes(_allNodes - (_damagedNodes | targets))) targets = _damagedNodes;
        _damagedNodes |= targets;
        return damage with { Nodes = NodeSelector.Of(targets) };
    }

    /// <summary>Returns whether these nodes can continue without the others, assuming that they win a tie.</summary>
    private bool HasEnoughVotes(NodeSet nodes)
    {
        var cluster = _host.Cluster;
        if (cluster.Quorum.TwoNode) return nodes.Overlaps(cluster.MemberNodes);

        // The margin is positive for a majority, and zero for a tie, which only a quorum rule can break.
        var minMargin = cluster.Quorum.HasRules ? 0 : 1;
        return VoteMajority.CompareToRest(nodes, cluster) >= minMargin;
    }

    /// <summary>
    /// Like <see cref="HasEnoughVotes"/>, but considers <c>wait-for-all</c>, which two-node mode implies. With that
    /// option, a subset of the members can keep quorum but cannot gain it.
    /// </summary>
    private bool CanHaveQuorum(NodeSet nodes)
    {
        if (!HasEnoughVotes(nodes)) return false;
        if (_host.Cluster.Quorum is { WaitForAll: false, TwoNode: false }) return true;

        // With wait-for-all, the nodes must be all members, or include a member that has quorum already.
        var members = _host.Cluster.MemberNodes;
        return nodes.Contains(members) || FindNodes(_host.Facts.Quorate).Overlaps(nodes & members);
    }

    private ChaosKind ChooseRandomKind()
    {
        // Pick a kind with a probability in proportion to its weight.
        var sum = 0;
        foreach (var share in _enabledKinds) sum += share.Weight;
        var drawn = _random.Below(sum);
        foreach (var share in _enabledKinds)
        {
            drawn -= share.Weight;
            if (drawn < 0) return share.Kind;
        }
        throw new InvariantViolation("no kind was drawn");
    }

    private void End()
    {
        _host.Report("chaos", node: null, "chaos ends");
        if (chaos.Then != ChaosEnd.Nothing)
        {
            RunVerb(new Heal(NodeSelector.All));

            // While a restart is pending, all nodes form the core: the restart would bring an isolated node back.
            var core = chaos.Then == ChaosEnd.HealCore && _pendingRestarts == 0 ? ChooseRandomCore() : _allNodes;
            IsolateOutsiders(core, _allNodes - core);
            RecoverCore(core);
            if (chaos.Then == ChaosEnd.SickNode) DegradeOneNode();
        }

        onDone();
    }

    /// <summary>
    /// Gives a node that the others can do without a bad link, a slow processor or a slow disk, for the rest of the
    /// run.
    /// </summary>
    private void DegradeOneNode()
    {
        var dispensable = FindNodes(node => HasEnoughVotes(_allNodes - node - _damagedNodes));
        if (dispensable.IsEmpty) return;
        var node = NodeSelector.Of(NodeSelectorResolver.PickRandom(dispensable, count: 1, _random));
        var draw = new ChaosDraw(_host.Cluster, _random.Below, Forever);
        var badLink =
            new LinkChange { Latency = draw.UpTo(leastMs: 5, mostMs: 2_000), Loss = draw.Percent(least: 1, most: 60) };
        // Heavy-tailed delays: the node sometimes stalls for seconds, like a machine that swaps.
        var bursts = new SpanDistribution(
            DistributionKind.Pareto, TimeSpan.FromMilliseconds(2), TimeSpan.Zero, ShapeThousandths: 1_100);
        RunVerb(
            _random.OneOf<Verb>(
                new ChangeLink(new LinkRule(node, NodeSelector.All, BothWays: true, badLink)),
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
    private NodeSet ChooseRandomCore()
    {
        var core = NodeSet.Empty;
        var intact = FindNodes(node => !_host.Injector.IsStoreDamaged(node)) - _damagedNodes;
        while (core != _allNodes)
        {
            if (CanHaveQuorum(core) && _random.CoinFlip()) break;
            // Prefer intact stores. Next prefer stores that a crash has only torn, since they are repaired at startup.
            // Disks that a fault has damaged come last, since an empty disk's vote does not count.
            var candidates = intact - core;
            if (candidates.IsEmpty) candidates = _allNodes - _damagedNodes - core;
            if (candidates.IsEmpty) candidates = _allNodes - core;
            core |= NodeSelectorResolver.PickRandom(candidates, count: 1, _random);
        }

        return core;
    }

    /// <summary>
    /// Takes each node outside the core away for good, in one of four random ways: powered off, killed, paused or
    /// partitioned.
    /// </summary>
    private void IsolateOutsiders(NodeSet core, NodeSet outsiders)
    {
        // The sides of the partition. The first has all nodes that are not split off.
        var sides = new List<NodeSet> { _allNodes };
        foreach (var node in outsiders)
        {
            var selector = NodeSelector.Of(NodeSet.Of(node));
            switch (_random.Below(4))
            {
                case 0:
                    RunVerb(new PowerOff(selector));
                    break;
                case 1:
                    RunVerb(new Kill(selector, DownFor: null, KilledProcess.Daemon));
                    break;
                case 2:
                    RunVerb(new Pause(selector), Forever);
                    break;
                default:
                    sides[0] -= node;
                    sides.Add(NodeSet.Of(node));
                    break;
            }
        }

        if (sides.Count > 1) RunVerb(new Partition(PartitionShape.Groups, sides));
        if (outsiders.IsEmpty) return;
        var cluster = _host.Cluster;
        _host.Report("core", node: null, $"{cluster.NamesOf(core)} must go on without {cluster.NamesOf(outsiders)}");
    }

    private void PowerOnCore(NodeSet core)
    {
        var poweredOff = FindNodes(node => !_host.Facts.HasPower(node)) & core;
        if (!poweredOff.IsEmpty) RunVerb(new PowerOn(NodeSelector.Of(poweredOff)));
    }

    /// <summary>Starts the core's nodes that are down, now and once more after <c>RequestDrainTime</c>.</summary>
    private void RecoverCore(NodeSet core)
    {
        StartCoreNodes(core);

        // A fencing request, or a disk write that will fail, may still be in progress and take a core node down again.
        // So start the nodes once more later. Until then, keep the run going while too few of them are up for quorum,
        // because a run that ended in that state could not check invariant L1, that the cluster converges.
        var hasStartedAgain = false;
        _host.IsRecoveryPending = () => !hasStartedAgain && !CanHaveQuorum(FindNodes(_host.Facts.IsUp) & core);
        _host.Schedule(RequestDrainTime, () =>
        {
            hasStartedAgain = true;
            StartCoreNodes(core);
        });
    }

    private void StartCoreNodes(NodeSet core)
    {
        PowerOnCore(core);
        var dead = FindNodes(node => _host.Injector.HasBooted(node) && !_host.Facts.IsUp(node)) & core;
        if (!dead.IsEmpty) RunVerb(new Restart(NodeSelector.Of(dead), SpanDistribution.Zero));
    }

    private NodeSet FindNodes(Predicate<NodeId> predicate)
    {
        var found = NodeSet.Empty;
        foreach (var node in _allNodes)
            if (predicate(node))
                found += node;
        return found;
    }

    private void RunVerb(Verb verb, TimeSpan? duration = null, Action? onEnded = null) => execution.Execute(
        verb, duration is { } span ? SpanDistribution.Fixed(span) : null, onEnded ?? (() => { }));
}
