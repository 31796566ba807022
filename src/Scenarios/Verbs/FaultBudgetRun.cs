using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Executes one <see cref="FaultBudget"/>. It makes moves (faults or free repairs) at transitions or when the cluster
/// is calm, until the budget is spent. Then it repairs everything.
/// </summary>
/// <remarks>
/// A transition is a moment between two phases of a protocol, such as a vote. The cluster is calm once there has been
/// no transition, move or boot for the budget's calm time. Two loops run side by side: <c>AwaitTransition</c> makes a
/// move at some transitions, and <c>AwaitCalm</c> makes one whenever the cluster is calm. Once no fault is left,
/// <c>AwaitCalm</c> makes one final repair at a time instead, and ends the step when none is needed.
/// </remarks>
internal sealed class FaultBudgetRun(StepExecution run, FaultBudget budget, Action onDone)
{
    /// <summary>
    /// A seeded run makes a move at one in this many transitions, which is about the number in one failover.
    /// </summary>
    private const int TransitionsPerMove = 16;

    /// <summary>
    /// The limit on rounds of final repairs. They are repeated because a machine can be fenced again.
    /// </summary>
    private const int MaxRepairRounds = 6;

    /// <summary>If the cluster is never calm, the next move comes after this multiple of the calm time.</summary>
    private const int MaxWaitFactor = 12;

    private readonly IScenarioHost _host = run.Host;
    private readonly RandomSource _timingRandom = new(run.Host.Choices, FaultBudget.TimingStreamName, owner: "");
    private readonly RandomSource _moveRandom = new(run.Host.Choices, FaultBudget.MoveStreamName, owner: "");
    private int _faultsLeft = budget.FaultCount;

    // Repairs are free, but bounded: a cluster may fence a machine each time that it is switched on.
    private int _freeRepairsLeft = budget.FaultCount * run.Host.Cluster.MemberNodes.Count;

    // The number of verbs that have begun and not ended.
    private int _activeMoves;
    private int _repairRounds;

    // Whether a move has partitioned the network, and nothing has healed it since.
    private bool _isSplit;

    // The nodes that have been given an empty disk.
    private NodeSet _emptiedNodes;

    // Whether some disks may hold a history that the rest of the cluster has given up.
    private bool _hasTwoHistories;

    // The command that disabled a resource, until the final repairs undo it.
    private Config? _disableCommand;
    private bool _isFinished;
    private TimeSpan _lastMoveAt;

    // The last transition, move or boot. The calm time counts from here.
    private TimeSpan _lastActivityAt;

    private NodeSet Members => _host.Cluster.MemberNodes;

    public void Begin()
    {
        _lastActivityAt = _host.Now;
        _lastMoveAt = _lastActivityAt;

        // A later rollback needs a snapshot to go back to.
        if (budget.Mix.Contains(BudgetMove.Rollback))
            RunVerb(new DiskFault(NodeSelector.Of(Members), DiskFaultKind.Snapshot, SpanDistribution.Zero));
        AwaitTransition();
        AwaitCalm();
    }

    // Defer the move: a transition is observed in the middle of a node's step, which a move must not disturb.
    private void AwaitTransition() =>
        _host.RunWhen(() => _isFinished || IsAtTransition(), () => _host.Schedule(TimeSpan.Zero, OnTransition));

    private bool IsAtTransition() =>
        _host.Facts is ITransitionTruth truth && budget.Transitions.Any(each => !truth.NodesAt(each).IsEmpty);

    private void OnTransition()
    {
        if (_isFinished) return;
        _lastActivityAt = _host.Now;
        if (_faultsLeft > 0 && _timingRandom.Below(TransitionsPerMove) == TransitionsPerMove - 1) TryMove();
        AwaitTransition();
    }

    /// <summary>Polls, four times in each calm time, whether the cluster is calm or the next move is overdue.</summary>
    private void AwaitCalm() => _host.Schedule(budget.CalmTime / 4, () =>
    {
        var now = _host.Now;
        if (!Members.Where(IsBooting).IsEmpty) _lastActivityAt = now;
        var isCalm = now - _lastActivityAt >= budget.CalmTime;
        var isMoveOverdue = now - _lastMoveAt >= budget.CalmTime * MaxWaitFactor;
        if (isCalm || isMoveOverdue) OnCalm();
        if (_isFinished) onDone();
        else AwaitCalm();
    });

    private bool IsBooting(NodeId node) => _host.Facts.HasPower(node) && !_host.Injector.HasBooted(node);

    private void OnCalm()
    {
        if (_faultsLeft > 0 && TryMove()) return;
        if (_activeMoves > 0) return;

        // The budget is spent, or no move is possible, so go on with the final repairs.
        _faultsLeft = 0;
        var isOutOfRounds = _repairRounds == MaxRepairRounds;
        _repairRounds++;
        _isFinished = isOutOfRounds || !TryMakeFinalRepair();
    }

    /// <summary>
    /// Makes a random move, or returns false if none is possible. The kind is chosen first, so that a kind with many
    /// targets is no likelier than one with a single target.
    /// </summary>
    private bool TryMove()
    {
        var possible = budget.Mix.Append(BudgetMove.PowerOnMove).Append(BudgetMove.HealMove).Where(IsAllowed)
            .Select(each => (Kind: each, Targets: each.FindTargets(_host).ToList()))
            .Where(each => each.Targets.Count > 0).ToList();
        if (possible.Count == 0) return false;
        var (kind, targets) = Pick(possible);
        var verb = kind.CreateVerb(_host.Cluster, Pick(targets));
        ChargeBudget(kind);
        if (kind == BudgetMove.PartitionMove) _isSplit = true;
        else if (kind == BudgetMove.HealMove) _isSplit = false;
        if (verb is DiskFault { How: not DiskFaultKind.RolledBack } disk) _emptiedNodes |= disk.Nodes.Named;

        // A recovery gives up the history of the absent nodes. And once all disks are empty, the cluster may be founded
        // again, so that a rollback restores a snapshot of another cluster.
        _hasTwoHistories |= kind == BudgetMove.Recovery || (kind == BudgetMove.Rollback && _emptiedNodes == Members);

        // Disable is the only move whose verb is a Config.
        _disableCommand ??= verb as Config;
        RunVerb(verb, kind.EndsByItself ? budget.CalmTime * 2 : null);
        return true;
    }

    /// <summary>Counts a move as a fault or as a free repair. Too many repairs use up the whole budget.</summary>
    private void ChargeBudget(BudgetMove kind)
    {
        // The mix has the faults. The only other moves are the two repairs.
        if (budget.Mix.Contains(kind))
        {
            _faultsLeft--;
            return;
        }

        _freeRepairsLeft--;
        if (_freeRepairsLeft < 0) _faultsLeft = 0;
    }

    private bool IsAllowed(BudgetMove kind)
    {
        if (kind == BudgetMove.HealMove) return _isSplit;
        return kind != BudgetMove.Disable || _disableCommand is null;
    }

    private T Pick<T>(List<T> items) => items.Count == 1 ? items[0] : items[(int)_moveRandom.Below(items.Count)];

    /// <summary>
    /// Makes the next of the operator's final repairs, one at a time so that the cluster passes through each state.
    /// Returns false if nothing is left to repair.
    /// </summary>
    private bool TryMakeFinalRepair()
    {
        var facts = _host.Facts;
        var poweredOff = Members.Where(node => !facts.HasPower(node));
        if (_isSplit || !poweredOff.IsEmpty)
        {
            if (_isSplit) RunVerb(new Heal(NodeSelector.All));
            if (!poweredOff.IsEmpty) RunVerb(new PowerOn(NodeSelector.Of(poweredOff)));
            _isSplit = false;
        }
        else if (_hasTwoHistories && Members.Where(facts.Quorate) is { IsEmpty: false } quorate && quorate != Members)
        {
            // The members without quorum hold the history that was given up. They can rejoin only with empty disks.
            RunVerb(new DiskFault(NodeSelector.Of(Members - quorate), DiskFaultKind.Replaced, SpanDistribution.Zero));
            _hasTwoHistories = false;
        }
        else if (_disableCommand is { } disabled)
        {
            RunVerb(disabled with { Change = ConfigChange.Enable });
            _disableCommand = null;
        }
        else
        {
            return false;
        }

        return true;
    }

    private void RunVerb(Verb verb, TimeSpan? duration = null)
    {
        _lastActivityAt = _host.Now;
        _lastMoveAt = _lastActivityAt;
        _activeMoves++;
        run.Execute(verb, duration is { } span ? SpanDistribution.Fixed(span) : null, () =>
        {
            _activeMoves--;
            _lastActivityAt = _host.Now;
        });
    }
}
