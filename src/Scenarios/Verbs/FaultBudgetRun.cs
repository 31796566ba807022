using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Carries out one <see cref="FaultBudget"/>: makes moves until the budget is spent, then repairs.</summary>
internal sealed class FaultBudgetRun(StepRun run, FaultBudget budget, Action done)
{
    /// <summary>A seed makes a move at one of so many transitions: a failover has about as many.</summary>
    private const int Odds = 16;

    /// <summary>A machine can be fenced off again, so the last repairs are repeated, but not forever.</summary>
    private const int MaxRepairs = 6;

    /// <summary>A cluster that is never calm gets its next move after so many calm times.</summary>
    private const int MaxWait = 12;

    private readonly IStage _stage = run.Stage;
    private readonly Dice _moments = new(run.Stage.Choices, FaultBudget.MomentDomain, "");
    private readonly Dice _moves = new(run.Stage.Choices, FaultBudget.MoveDomain, "");
    private int _left = budget.Faults;

    // Repairs are free, but bounded: a cluster may fence a machine each time that it is switched on.
    private int _freeMoves = budget.Faults * run.Stage.Cluster.MemberNodes.Count;
    private int _lasting;
    private int _repairs;
    private bool _isSplit;
    private NodeSet _emptied;
    private bool _hasTwoHistories;
    private Config? _disabled;
    private bool _isOver;
    private TimeSpan _lastMove;
    private TimeSpan _lastUnrest;

    private NodeSet Members => _stage.Cluster.MemberNodes;

    public void Begin()
    {
        _lastMove = _lastUnrest = _stage.Now;
        if (budget.Mix.Contains(BudgetMove.Rollback))
            Do(new DiskFault(NodeSelector.Of(Members), DiskFaultKind.Snapshot, SpanDistribution.Zero));
        AwaitTransition();
        AwaitCalm();
    }

    // A transition shows within a step of its node, which a move must not disturb.
    private void AwaitTransition() =>
        _stage.When(() => _isOver || IsAtTransition(), () => _stage.After(TimeSpan.Zero, OnTransition));

    private bool IsAtTransition() =>
        _stage.Facts is ITransitionTruth truth && budget.At.Any(each => !truth.NodesAt(each).IsEmpty);

    private void OnTransition()
    {
        if (_isOver) return;
        _lastUnrest = _stage.Now;
        if (_left > 0 && _moments.Below(Odds) == Odds - 1) TryMove();
        AwaitTransition();
    }

    private void AwaitCalm() => _stage.After(budget.Calm / 4, () =>
    {
        var now = _stage.Now;
        if (!Members.Those(IsBooting).IsEmpty) _lastUnrest = now;
        if (now - _lastUnrest >= budget.Calm || now - _lastMove >= budget.Calm * MaxWait) OnCalm();
        if (_isOver) done();
        else AwaitCalm();
    });

    private bool IsBooting(NodeId node) => _stage.Facts.HasPower(node) && !_stage.Acts.HasBooted(node);

    private void OnCalm()
    {
        if ((_left > 0 && TryMove()) || _lasting > 0) return;
        _left = 0;
        _isOver = _repairs++ == MaxRepairs || !TryRepair();
    }

    /// <summary>The kind first, so that one with many targets is no likelier than one with a single target.</summary>
    private bool TryMove()
    {
        var possible = budget.Mix.Append(BudgetMove.SwitchOn).Append(BudgetMove.Rejoin).Where(IsAllowed)
            .Select(each => (Kind: each, Targets: each.Targets(_stage).ToList()))
            .Where(each => each.Targets.Count > 0).ToList();
        if (possible.Count == 0) return false;
        var (kind, targets) = Pick(possible);
        var verb = kind.Make(_stage.Cluster, Pick(targets));
        if (budget.Mix.Contains(kind)) _left--;
        else if (--_freeMoves < 0) _left = 0;
        _isSplit = kind == BudgetMove.Split || (_isSplit && kind != BudgetMove.Rejoin);
        if (verb is DiskFault { How: not DiskFaultKind.RolledBack } disk) _emptied |= disk.Nodes.Named;
        // On empty disks only, the cluster may be founded again, and a snapshot is then that of another cluster.
        _hasTwoHistories |= kind == BudgetMove.Recovery || (kind == BudgetMove.Rollback && _emptied == Members);
        _disabled ??= verb as Config;
        Do(verb, kind.EndsByItself ? budget.Calm * 2 : null);
        return true;
    }

    private bool IsAllowed(BudgetMove kind) =>
        kind == BudgetMove.Rejoin ? _isSplit : kind != BudgetMove.Disable || _disabled is null;

    private T Pick<T>(List<T> those) => those.Count == 1 ? those[0] : those[(int)_moves.Below(those.Count)];

    /// <summary>What an operator does in the end, one thing at a time, so that the cluster meets each state.</summary>
    private bool TryRepair()
    {
        var facts = _stage.Facts;
        var dark = Members.Those(node => !facts.HasPower(node));
        if (_isSplit || !dark.IsEmpty)
        {
            if (_isSplit) Do(new Heal(NodeSelector.All));
            if (!dark.IsEmpty) Do(new PowerOn(NodeSelector.Of(dark)));
            _isSplit = false;
        }
        else if (_hasTwoHistories && Members.Those(facts.Quorate) is { IsEmpty: false } serving && serving != Members)
        {
            // Nodes with a history that was given up stay out until their disks are empty.
            Do(new DiskFault(NodeSelector.Of(Members - serving), DiskFaultKind.Replaced, SpanDistribution.Zero));
            _hasTwoHistories = false;
        }
        else if (_disabled is { } disabled)
        {
            Do(disabled with { Change = ConfigChange.Enable });
            _disabled = null;
        }
        else
        {
            return false;
        }

        return true;
    }

    private void Do(Verb verb, TimeSpan? lasts = null)
    {
        _lastMove = _lastUnrest = _stage.Now;
        _lasting++;
        run.Do(verb, lasts is { } span ? SpanDistribution.Fixed(span) : null, () =>
        {
            _lasting--;
            _lastUnrest = _stage.Now;
        });
    }
}
