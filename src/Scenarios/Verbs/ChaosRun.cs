using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Carries out one <see cref="Chaos"/>: chooses the kinds that are on, draws faults until its time is over, then heals.
/// All that it does are ordinary verbs, so that they are told, undone and shrunk like those that a scenario writes.
/// </summary>
internal sealed class ChaosRun(StepRun run, Chaos chaos, Action done)
{
    /// <summary>So many times a kind may be drawn more often in one run than another of the same weight.</summary>
    private const int MostIntense = 4;

    /// <summary>Longer than any run: a node that was left frozen does not come back by itself.</summary>
    private static readonly TimeSpan Forever = TimeSpan.FromDays(100);

    /// <summary>After so long every order that was given in the chaos has been carried out or given up.</summary>
    private static readonly TimeSpan LastOrders = TimeSpan.FromSeconds(90);

    private readonly IStage _stage = run.Stage;
    private readonly Dice _dice = run.Dice;
    private readonly NodeSet _all = run.Stage.Cluster.AllNodes;
    private readonly List<ChaosShare> _on = [];
    private SpanDistribution _gap = SpanDistribution.Zero;
    private NodeSet _spoilt;
    private TimeSpan _end;
    private int _openRestarts;

    public void Begin()
    {
        var lasts = _dice.DrawTime(run.Lasts ?? SpanDistribution.Zero);
        ChooseKinds();
        var mean = new TimeSpan(_dice.Between(chaos.MeanGap.Ticks / 2, chaos.MeanGap.Ticks * 2));
        _gap = new SpanDistribution(DistributionKind.Exponential, mean, TimeSpan.Zero);
        _end = _stage.Now + lasts;
        var names = string.Join(", ", _on.Select(share => share.Kind.Name));
        _stage.Report("chaos", null, $"chaos begins, a fault every {(long)mean.TotalMilliseconds} ms or so: {names}");
        Next();

        // What was done for exactly so long is undone at the same tick, and before this.
        _stage.After(lasts, () => _stage.After(TimeSpan.Zero, End));
    }

    /// <summary>
    /// A subset, drawn: faults that would hide a bug are absent from some runs, and those that are present come thick.
    /// </summary>
    private void ChooseKinds()
    {
        foreach (var share in chaos.Mix)
            if (_dice.CoinFlip())
                _on.Add(share with { Weight = share.Weight * (int)_dice.Between(1, MostIntense) });
        if (_on.Count == 0 && chaos.Mix.Count > 0) _on.Add(chaos.Mix[(int)_dice.Below(chaos.Mix.Count)]);
    }

    private void Next()
    {
        var gap = _dice.DrawTime(_gap);
        if (_on.Count > 0 && _stage.Now + gap < _end) _stage.After(gap, Strike);
    }

    private void Strike()
    {
        // Somebody switches on again what was fenced, or there would soon be nobody left to hit.
        if (Find(node => !_stage.Facts.HasPower(node)) is { IsEmpty: false } dark && _dice.CoinFlip())
            Do(new PowerOn(NodeSelector.Of(NodeChooser.Draw(dark, 1, _dice))));
        var draw = new ChaosDraw(_stage.Cluster, _dice.Below, _end - _stage.Now);
        var deed = DrawKind().Draw(draw);
        if (deed.Verb is Restart) _openRestarts++;
        var verb = deed.Verb is DiskFault { IsDamage: true } damage ? WithinBudget(damage) : deed.Verb;
        Do(verb, deed.For, () =>
        {
            if (deed.Verb is Restart) _openRestarts--;
        });
        Next();
    }

    /// <summary>
    /// A node whose store is damaged may never start again, so where progress is demanded in the end, only a minority
    /// is ever damaged: when it is complete, it is hit again. Nor can a cluster remember more than its disks do: those
    /// of a minority are replaced at most.
    /// </summary>
    private DiskFault WithinBudget(DiskFault damage)
    {
        if (chaos.Then == ChaosEnd.Nothing && damage.How != DiskFaultKind.Replaced) return damage;
        var hit = NodeChooser.Draw(_all, 1, _dice);
        if (!IsEnough(_all - (_spoilt | hit))) hit = _spoilt;
        _spoilt |= hit;
        return damage with { Nodes = NodeSelector.Of(hit) };
    }

    /// <summary>These can go on without the others, if they win a tie.</summary>
    private bool IsEnough(NodeSet nodes) => _stage.Cluster.Quorum.TwoNode
        ? nodes.Overlaps(_stage.Cluster.MemberNodes)
        : MostVotes.Weigh(nodes, _stage.Cluster) >= (_stage.Cluster.Quorum.HasRules ? 0 : 1);

    /// <summary>With <c>wait-for-all</c> some members can keep quorum, but cannot count on gaining it.</summary>
    private bool CanHaveQuorum(NodeSet nodes) => IsEnough(nodes)
        && (_stage.Cluster.Quorum is { WaitForAll: false, TwoNode: false }
            || nodes.Contains(_stage.Cluster.MemberNodes)
            || Find(_stage.Facts.Quorate).Overlaps(nodes & _stage.Cluster.MemberNodes));

    private ChaosKind DrawKind()
    {
        var sum = 0;
        foreach (var share in _on) sum += share.Weight;
        var drawn = _dice.Below(sum);
        foreach (var share in _on)
            if ((drawn -= share.Weight) < 0)
                return share.Kind;
        throw new InvariantViolation("no kind was drawn");
    }

    private void End()
    {
        _stage.Report("chaos", null, "chaos ends");
        if (chaos.Then != ChaosEnd.Nothing)
        {
            Do(new Heal(NodeSelector.All));

            // A node that is being restarted comes back whatever was drawn for it.
            var core = chaos.Then == ChaosEnd.HealCore && _openRestarts == 0 ? DrawCore() : _all;
            Abandon(core, _all - core);
            Recover(core);
            if (chaos.Then == ChaosEnd.SickNode) Degrade();
        }

        done();
    }

    private void Degrade()
    {
        var spare = Find(node => IsEnough(_all - node - _spoilt));
        if (spare.IsEmpty) return;
        var node = NodeSelector.Of(NodeChooser.Draw(spare, 1, _dice));
        var draw = new ChaosDraw(_stage.Cluster, _dice.Below, Forever);
        var bad = new LinkChange { Latency = draw.UpTo(5, 2_000), Loss = draw.Percent(1, 60) };
        // Now and then it stands still for seconds, as a machine does that swaps.
        var bursts = new SpanDistribution(DistributionKind.Pareto, TimeSpan.FromMilliseconds(2), TimeSpan.Zero, 1_100);
        Do(
            _dice.OneOf<Verb>(
                new ChangeLink(new LinkRule(node, NodeSelector.All, true, bad)),
                new Slow(node, draw.UpTo(5, 400)),
                new Slow(node, bursts),
                new DiskFault(node, DiskFaultKind.Slow, draw.UpTo(100, 3_000))),
            Forever);
    }

    /// <summary>
    /// The least that can have quorum, in a drawn order, and perhaps more; of two nodes one may do. Nodes whose stores
    /// are damaged, or will be with their next write, come last: they may never start again, and a core of them is
    /// none.
    /// </summary>
    private NodeSet DrawCore()
    {
        var core = NodeSet.Empty;
        var sound = Find(node => !_stage.Acts.IsStoreDamaged(node)) - _spoilt;
        while (core != _all)
        {
            if (CanHaveQuorum(core) && _dice.CoinFlip()) break;
            // A store that a crash has only torn is fixed at the start, and the vote of an empty disk does not count.
            var next = sound - core is { IsEmpty: false } first ? first : _all - _spoilt - core;
            var left = next.IsEmpty ? _all - core : next;
            core |= NodeChooser.Draw(left, 1, _dice);
        }

        return core;
    }

    private void Abandon(NodeSet core, NodeSet rest)
    {
        var groups = new List<NodeSet> { _all };
        foreach (var node in rest)
        {
            var named = NodeSelector.Of(NodeSet.Of(node));
            switch (_dice.Below(4))
            {
                case 0:
                    Do(new PowerOff(named));
                    break;
                case 1:
                    Do(new Kill(named, null, KilledProcess.Daemon));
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
        _stage.Report("core", null, $"{cluster.NamesOf(core)} must go on without {cluster.NamesOf(rest)}");
    }

    private void SwitchOn(NodeSet core)
    {
        var dark = Find(node => !_stage.Facts.HasPower(node)) & core;
        if (!dark.IsEmpty) Do(new PowerOn(NodeSelector.Of(dark)));
    }

    private void Recover(NodeSet core)
    {
        Revive(core);

        // An order to fence a node may still be under way, and so may a write that is going to fail; an operator
        // looks once more. A run that ended before that, with too few nodes up, would say nothing about L1.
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
