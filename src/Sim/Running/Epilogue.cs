using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The phase of a run after the scenario's last step. It has two parts. First, every node is asked for its conditions
/// (the problems that its status reports), so that the invariant L10 can check that they are true. Second, if the
/// invariant L1 (the cluster converges) granted an exemption because the cluster waits for an operator, a simulated
/// operator applies the remedies that the status advises. Claims and measurements end before this phase, so they see
/// the cluster as the scenario left it.
/// </summary>
/// <param name="isAtRest">
/// False if the run reached its time limit while the cluster was still busy. The nodes are then not asked for their
/// conditions, because their reports lag behind the actual state.
/// </param>
internal sealed class Epilogue(
    World world, WorldFacts facts, PromiseJudge invariants, SimAdministrator? administrator, bool isAtRest)
{
    /// <summary>
    /// The maximum duration: enough for all rounds of the operator, and for the deadline of L1 after the last.
    /// </summary>
    public static readonly TimeSpan Limit = TimeSpan.FromHours(1);

    /// <summary>
    /// The delay before the operator first acts, and the interval at which the operator rereads the status.
    /// </summary>
    private static readonly TimeSpan OperatorInterval = TimeSpan.FromSeconds(30);

    private readonly ConditionPoll? _conditionPoll =
        isAtRest && invariants.IsChecked(OperatorsTestbed.TrueConditions) ? new(world, facts.Conditions) : null;

    // When Advance was first called after the poll of the conditions had ended.
    private TimeSpan? _startTime;

    // When the operator last gave the invariants fresh time to be met. Null until the operator steps in.
    private TimeSpan? _deadlinesRestartedAt;
    private TimeSpan _nextStatusCheck;

    /// <summary>Whether the first part, in which the nodes are asked for their conditions, is still going on.</summary>
    public bool IsPolling => _conditionPoll is { IsOver: false };

    /// <summary>Advances the epilogue, which may apply remedies, and returns whether it has ended.</summary>
    /// <param name="isCalm">Nothing has changed for some seconds.</param>
    public bool Advance(TimeSpan now, bool isCalm)
    {
        if (IsPolling) return false;
        if (_deadlinesRestartedAt is null)
        {
            // The operator has not stepped in yet. While L1 is exempted, wait for one interval first. An exemption may
            // apply at once, and without this wait the cluster's own attempts to recover would go unchecked.
            _startTime ??= now;
            if (now - _startTime.Value < OperatorInterval && invariants.IsConvergenceExcused()) return false;
            // Without a running node there is no status to follow.
            if (administrator is null || !world.Nodes.Any(node => node.HasManager)) return true;
            // From here on an operator is present, so L1 no longer exempts a wait that an operator can end.
            world.Exemptions.InvariantAfterOperatorIntervention = ResourcesTestbed.Converges.Id;
            // If the cluster has converged even so, the operator has nothing to do.
            if (!invariants.IsConvergenceUnsatisfied()) return true;
            _deadlinesRestartedAt = now;
            invariants.RestartDeadlines();
        }

        // Once per interval the operator rereads the status. Each applied remedy gives the cluster fresh time.
        if (now >= _nextStatusCheck && administrator is { HasGivenUp: false } && invariants.IsConvergenceUnsatisfied())
        {
            _nextStatusCheck = now + OperatorInterval;
            if (administrator.TryRemedies())
            {
                _deadlinesRestartedAt = now;
                invariants.RestartDeadlines();
                return false;
            }
        }

        // End when the invariants have their verdicts and the cluster is calm. A cluster that never calms down gets
        // until one interval after the next status check.
        return invariants.IsComplete(now - _deadlinesRestartedAt.Value)
            && (isCalm || now >= _nextStatusCheck + OperatorInterval);
    }
}
