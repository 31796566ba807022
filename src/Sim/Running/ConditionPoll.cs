using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Asks each running node for its snapshot, as <c>ocf query</c> does, and passes the answers to the checker of the
/// invariant L10 (true-conditions), which compares them with the actual state. The constructor sends the requests.
/// </summary>
internal sealed class ConditionPoll
{
    /// <summary>How long the poll waits, because a node whose disk stalls may never answer.</summary>
    private static readonly long Timeout = TimeSpan.FromSeconds(3).Ticks;

    private readonly World _world;
    private readonly ConditionComparison _checker;
    private readonly IReadOnlyDictionary<string, object?> _truthAtStart;
    private readonly long _deadline;
    private int _pendingAnswers;

    public ConditionPoll(World world, ConditionComparison checker)
    {
        _world = world;
        _checker = checker;
        _truthAtStart = checker.ReadTruth();
        _deadline = world.Simulation.Now + Timeout;
        foreach (var node in world.Nodes.Where(each => each.HasManager && !each.IsFrozen))
        {
            var call = node.Clients.Connect(new Call(this, node));
            var request = new GetHealthFacts(
                GetStatus.InteractiveTimeout, Explain: "") { Call = call, Caller = "uid=0" };
            node.Schedule(delay: 0, NodeInput.Command, number: 0, request);
            _pendingAnswers++;
        }
    }

    public bool IsOver => _pendingAnswers == 0 || _world.Simulation.Now >= _deadline;

    private void OnAnswered(SimNode node, IReadOnlyList<ClientAnswer> parts)
    {
        if (!IsOver && parts.OfType<StatusTold>().Any())
            _checker.Compare(node.Id, ClusterSnapshot.Join(parts), _truthAtStart);
        // Mark a change, so that the checkers run after this event.
        _world.Truth.ChangedAspects |= Aspect.Scenario;
        _pendingAnswers--;
    }

    private sealed class Call(ConditionPoll poll, SimNode node) : IClient
    {
        private readonly List<ClientAnswer> _parts = [];

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            _parts.Add(answer);
            if (isLast) poll.OnAnswered(node, _parts);
        }

        /// <summary>Discards a partial answer. The poll then ends at its deadline.</summary>
        public void OnEnded() => _parts.Clear();
    }
}
