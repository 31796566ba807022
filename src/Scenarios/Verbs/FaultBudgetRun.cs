using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Executes one <see cref="FaultBudget"/>. It makes moves (faults or free repairs) at transitions or when the cluster
/// is calm, until the budget is spent. Then it repairs everything.
/// </summary>
internal sealed class FaultBudgetRun(StepRun run, FaultBudget budget, Action done)
{
    /// <summary>
    /// A seeded run makes a move at one in this many transitions, which is about the number in one failover.
    /// </summary>
    private const int Odds = 16;

    /// <summary>
    /// The limit on rounds of final repairs. They are repeated because a machine can be fenced again.
    /// </summary>
    private const int MaxRepairs = 6;

    /// <summary>If the cluster is never calm, the next move comes after this multiple of the calm time.</summary>
    private const int MaxWait = 12;

    private readonly IStage _stage = run.Stage;
    private readonly RandomSource _moments = new(run.Stage.Choices, FaultBudget.MomentDomain, owner: "");
    private readonly RandomSource _moves = new(run.Stage.Choices, FaultBudget.MoveDomain, owner: "");
    private int _left = budget.Faults;

    // Repairs are free, but bounded: a cluster may fence a machine each time that it is switched on.
    private int _freeMoves = budget.Faults * run.Stage.Cluster.MemberNodes.Count;
    private int _lasting;
    private int _repairs;
    private bool _isSplit;

    // The nodes that have been given an empty disk.
    private NodeSet _emptied;

    // Whether some disks may hold a history that the rest of the cluster has given up.
    private bool _hasTwoHistories;

    // The command that disabled a resource, until the final repairs undo it.
    private Config? _disabled;
    private bool _isOver;
    private TimeSpan _lastMove;

    // The last transition, move or boot. The calm time counts from here.
    private TimeSpan _lastUnrest;

    private NodeSet Members => _stage.Cluster.MemberNodes;

    public void Begin()
    {
        _lastUnrest = _stage.Now;
        _lastMove = _lastUnrest;
        if (budget.Mix.Contains(BudgetMove.Rollback))
            Do(new DiskFault(NodeSelector.Of(Members), DiskFaultKind.Snapshot, SpanDistribution.Zero));
        AwaitTransition();
        AwaitCalm();
    }

    // Defer the move: a transition is observed in the middle of a node's step, which a move must not disturb.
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

    /// <summary>Polls, four times in each calm time, whether the cluster is calm or the next move is overdue.</summary>
    private void AwaitCalm() => _stage.After(budget.Calm / 4, () =>
    {
        var now = _stage.Now;
        if (!Members.Where(IsBooting).IsEmpty) _lastUnrest = now;
        if (now - _lastUnrest >= budget.Calm || now - _lastMove >= budget.Calm * MaxWait) OnCalm();
        if (_isOver) done();
        else AwaitCalm();
    });

    private bool IsBooting(NodeId node) => _stage.Facts.HasPower(node) && !_stage.Acts.HasBooted(node);

    private void OnCalm()
    {
        if (_left > 0 && TryMove()) return;
        if (_lasting > 0) return;

        // The budget is spent, or no move is possible, so go on with the final repairs.
        _left = 0;
        var isOutOfRounds = _repairs == MaxRepairs;
        _repairs++;
        _isOver = isOutOfRounds || !TryRepair();
    }

    /// <summary>
    /// Makes a random move, or returns false if none is possible. The kind is chosen first, so that a kind with many
    /// targets is no likelier than one with a single target.
    /// </summary>
    private bool TryMove()
    {
        var possible = budget.Mix.Append(BudgetMove.SwitchOn).Append(BudgetMove.Rejoin).Where(IsAllowed)
            .Select(each => (Kind: each, Targets: each.Targets(_stage).ToList()))
            .Where(each => each.Targets.Count > 0).ToList();
        if (possible.Count == 0) return false;
        var (kind, targets) = Pick(possible);
        var verb = kind.Make(_stage.Cluster, Pick(targets));
        ChargeBudget(kind);
        if (kind == BudgetMove.Split) _isSplit = true;
        else if (kind == BudgetMove.Rejoin) _isSplit = false;
        if (verb is DiskFault { How: not DiskFaultKind.RolledBack } disk) _emptied |= disk.Nodes.Named;
        // Once all disks are empty, the cluster may be founded again, and a snapshot then belongs to another cluster.
        _hasTwoHistories |= kind == BudgetMove.Recovery || (kind == BudgetMove.Rollback && _emptied == Members);
        _disabled ??= verb as Config;
        Do(verb, kind.EndsByItself ? budget.Calm * 2 : null);
        return true;
    }

    /// <summary>Counts a move as a fault or as a free repair. Too many repairs use up the whole budget.</summary>
    private void ChargeBudget(BudgetMove kind)
    {
        if (budget.Mix.Contains(kind))
        {
            _left--;
            return;
        }

        _freeMoves--;
        if (_freeMoves < 0) _left = 0;
    }

    private bool IsAllowed(BudgetMove kind)
    {
        if (kind == BudgetMove.Rejoin) return _isSplit;
        return kind != BudgetMove.Disable || _disabled is null;
    }

    private T Pick<T>(List<T> items) => items.Count == 1 ? items[0] : items[(int)_moves.Below(items.Count)];

    /// <summary>
    /// Makes the next of the operator's final repairs, one at a time so that the cluster passes through each state.
    /// Returns false if nothing is left to repair.
    /// </summary>
    private bool TryRepair()
    {
        var facts = _stage.Facts;
        var dark = Members.Where(node => !facts.HasPower(node));
        if (_isSplit || !dark.IsEmpty)
        {
            if (_isSplit) Do(new Heal(NodeSelector.All));
            if (!dark.IsEmpty) Do(new PowerOn(NodeSelector.Of(dark)));
            _isSplit = false;
        }
        else if (_hasTwoHistories && Members.Where(facts.Quorate) is { IsEmpty: false } serving && serving != Members)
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
        _lastUnrest = _stage.Now;
        _lastMove = _lastUnrest;
        _lasting++;
        run.Do(verb, lasts is { } span ? SpanDistribution.Fixed(span) : null, () =>
        {
            _lasting--;
            _lastUnrest = _stage.Now;
        });
    }
}
