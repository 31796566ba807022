using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The phase of a run after the scenario's last step. First every node is queried for all conditions, which the
/// invariant L10 checks. Then, if the liveness invariant L1 granted an exemption because the cluster waits for an
/// operator, a simulated operator applies the remedies that the status advises. Claims and meters end before this
/// phase, so they see the cluster as the scenario left it.
/// </summary>
/// <param name="isAtRest">
/// False if a busy run has reached its time limit, when reports lag behind the actual state.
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

    private readonly ConditionPoll? _poll =
        isAtRest && invariants.IsJudged(OperatorsTestbed.TrueConditions) ? new(world, facts.Conditions) : null;

    private TimeSpan? _began;
    private TimeSpan? _lastRemedy;
    private TimeSpan _nextCheck;

    public bool IsPolling => _poll is { IsOver: false };

    /// <summary>Advances the epilogue, which may apply remedies, and returns whether it has ended.</summary>
    /// <param name="isCalm">Nothing has changed for some seconds.</param>
    public bool IsOver(TimeSpan now, bool isCalm)
    {
        if (IsPolling) return false;
        if (_lastRemedy is null)
        {
            // Wait first: an exemption may apply at once, and the cluster's own attempts would then go unchecked.
            _began ??= now;
            if (now - _began.Value < OperatorInterval && invariants.IsServiceExcused()) return false;
            // Without a running node there is no status to follow.
            if (administrator is null || !world.Nodes.Any(node => node.HasManager)) return true;
            // From here on L1 grants no exemption for a wait that an operator can end.
            world.Exemptions.ServedByOperator = ResourcesTestbed.Converges.Id;
            if (!invariants.LacksService()) return true;
            _lastRemedy = now;
            invariants.RestartDeadlines();
        }

        if (now >= _nextCheck && administrator is { HasGivenUp: false } && invariants.LacksService())
        {
            _nextCheck = now + OperatorInterval;
            if (administrator.TryRemedies())
            {
                _lastRemedy = now;
                invariants.RestartDeadlines();
                return false;
            }
        }

        return invariants.IsComplete(now - _lastRemedy.Value) && (isCalm || now >= _nextCheck + OperatorInterval);
    }
}
