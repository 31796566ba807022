using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// What follows a scenario whose steps are over. First each node is asked all conditions (L10). Then, if L1 has
/// excused a wait for an operator, one comes and follows the status. Claims and meters have ended before, so they see
/// the cluster as the scenario has left it.
/// </summary>
/// <param name="isAtRest">False at the limit of a busy run, where reports lag behind the truth.</param>
internal sealed class Epilogue(
    World world, WorldFacts facts, PromiseJudge invariants, SimAdministrator? administrator, bool isAtRest)
{
    /// <summary>Enough for all rounds of the operator, and for the deadline of L1 after the last.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromHours(1);

    /// <summary>The operator comes after so long, and reads the status again after as long.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly ConditionPoll? _poll =
        isAtRest && invariants.IsJudged(OperatorsTestbed.TrueConditions) ? new(world, facts.Conditions) : null;

    private TimeSpan? _began;
    private TimeSpan? _lastRemedy;
    private TimeSpan _nextLook;

    public bool IsPolling => _poll is { IsOver: false };

    /// <param name="isCalm">Nothing has changed for some seconds.</param>
    public bool IsOver(TimeSpan now, bool isCalm)
    {
        if (IsPolling) return false;
        if (_lastRemedy is null)
        {
            // An exemption may apply at once. What the cluster then tries by itself would go unjudged.
            if (now - (_began ??= now) < Patience && invariants.IsServiceExcused()) return false;
            // Without a running node there is no status to follow.
            if (administrator is null || !world.Nodes.Any(node => node.HasManager)) return true;
            world.Exemptions.ServedByOperator = ResourcesTestbed.Converges.Id;
            if (!invariants.LacksService()) return true;
            _lastRemedy = now;
            invariants.RestartDeadlines();
        }

        if (now >= _nextLook && administrator is { HasGivenUp: false } && invariants.LacksService())
        {
            _nextLook = now + Patience;
            if (administrator.TryRemedies())
            {
                _lastRemedy = now;
                invariants.RestartDeadlines();
                return false;
            }
        }

        return invariants.IsComplete(now - _lastRemedy.Value) && (isCalm || now >= _nextLook + Patience);
    }
}
