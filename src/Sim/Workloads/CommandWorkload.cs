using System.Globalization;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates clients on the nodes that move, restart or clean up a resource. MODEL: each sends its command to some
/// node, and retries on others until it is answered as done. It may then send the command once more, as if that answer
/// had been lost. Once the cluster may have forgotten the command's idempotency key, the client makes one last attempt,
/// marked as a retry as the .NET client does.
/// </summary>
internal sealed class CommandWorkload(World world, Workload workload) : SimWorkload(world, workload)
{
    /// <summary>
    /// How many later commands a key is sure to survive. It is half the number of keys that the cluster keeps, because
    /// commands that began earlier need room too.
    /// </summary>
    private const int KeyRetentionCommands = 50;

    private readonly string _resource = workload.Via;
    private long _commandCount;

    protected override void BeginOn(SimNode node, RandomSource random)
    {
        var action = random.CoinFlip()
            ? random.OneOf(OperatorAction.Move, OperatorAction.Unmove)
            : random.OneOf(OperatorAction.Restart, OperatorAction.Cleanup);
        var idempotencyKey = string.Create(CultureInfo.InvariantCulture, $"{++_commandCount}-{action}-{Id}");
        var order = new OrderGiven(
            action,
            World.Configuration.NameOf(node.Id),
            _resource,
            TimeSpan.FromSeconds(20),
            IsToBeCarriedOut: false,
            idempotencyKey,
            IsForced: action == OperatorAction.Move); // The resource may be disabled.
        World.Truth.CommandRecorder.Record(action, node.Id, World.Configuration.FindGroupWith(_resource));
        new Client(this, order, random).OnWake();
    }

    private sealed class Client(CommandWorkload workload, OrderGiven order, RandomSource random) : ITimedClient
    {
        private readonly long _commandNumber = workload._commandCount;
        private long _remainingSuccesses = random.Between(1, 3);
        private SimNode? _node;
        private ClientCall _call;

        /// <summary>Gives the command.</summary>
        public void OnWake()
        {
            _node = workload.World.Nodes.PickRunningMember(random);
            var mayBeForgotten = workload._commandCount - _commandNumber > KeyRetentionCommands;
            if (mayBeForgotten) _remainingSuccesses = 0;
            if (_node is null
                || (mayBeForgotten
                    && workload.World.Truth.Beliefs.ViewOf(_node.Id) is not { Level: >= FeatureLevel.CommandRetries }))
            {
                RetryOrFinish();
                return;
            }

            _call = _node.Clients.Connect(this);
            _node.Schedule(
                delay: 0,
                NodeInput.Command,
                number: 0,
                order with { Call = _call, IsRetry = mayBeForgotten, Caller = "uid=0" });
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            if (answer is OrderAnswered { Outcome: OperatorOutcome.Done })
            {
                workload.World.CompletedCommandKeys.Add(order.Once);
                _remainingSuccesses--;
            }

            _node?.Clients.Disconnect(_call);
            RetryOrFinish();
        }

        public void OnEnded() => RetryOrFinish();

        private void RetryOrFinish()
        {
            if (_remainingSuccesses > 0 && workload.IsActive) workload.WakeAfterThinkTime(this, random);
            else workload.StartReplacementClient(random);
        }
    }
}
