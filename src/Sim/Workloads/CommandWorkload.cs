using System.Globalization;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates clients on the nodes that move, restart or clean up a resource. It tests that a repeated command takes
/// effect only once.
/// </summary>
/// <remarks>
/// MODEL: each client has one command with an idempotency key, by which the cluster recognizes a repetition.
/// <list type="number">
/// <item>The client sends the command to some node, and retries on others until it is answered as done.</item>
/// <item>It may then send the command again, as if that answer had been lost.</item>
/// <item>
/// The cluster remembers only the latest keys. Once it may have forgotten this key, the client makes one last attempt,
/// which is marked as a retry, as the .NET client does.
/// </item>
/// </list>
/// </remarks>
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
        var command = new OrderGiven(
            action,
            World.Configuration.NameOf(node.Id),
            _resource,
            Patience: TimeSpan.FromSeconds(20),
            IsToBeCarriedOut: false,
            idempotencyKey,
            // The resource may be disabled, and only a forced move is accepted although it cannot happen now.
            IsForced: action == OperatorAction.Move);
        World.Truth.CommandRecorder.Record(action, node.Id, World.Configuration.FindGroupWith(_resource));
        new Client(this, command, random).OnWake();
    }

    /// <summary>Sends one command, as often as the class's remarks describe.</summary>
    private sealed class Client(CommandWorkload workload, OrderGiven command, RandomSource random) : ITimedClient
    {
        private readonly long _commandNumber = workload._commandCount;
        // How many more times the command must be answered as done before this client finishes.
        private long _remainingSuccesses = random.Between(1, 3);
        private SimNode? _node;
        private ClientCall _call;

        /// <summary>Makes one attempt: sends the command to a random running member.</summary>
        public void OnWake()
        {
            _node = workload.World.Nodes.PickRunningMember(random);
            var mayKeyBeForgotten = workload._commandCount - _commandNumber > KeyRetentionCommands;
            if (mayKeyBeForgotten) _remainingSuccesses = 0;
            if (_node is null || (mayKeyBeForgotten && !SupportsRetries(_node)))
            {
                RetryOrFinish();
                return;
            }

            _call = _node.Clients.Connect(this);
            _node.Schedule(
                delay: 0,
                NodeInput.Command,
                number: 0,
                command with { Call = _call, IsRetry = mayKeyBeForgotten, Caller = "uid=0" });
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            if (answer is OrderAnswered { Outcome: OperatorOutcome.Done })
            {
                // Once is the command's idempotency key.
                workload.World.CompletedCommandKeys.Add(command.Once);
                _remainingSuccesses--;
            }

            _node?.Clients.Disconnect(_call);
            RetryOrFinish();
        }

        public void OnEnded() => RetryOrFinish();

        /// <summary>Whether the node's view has a protocol level at which a command can be marked as a retry.</summary>
        private bool SupportsRetries(SimNode node) =>
            workload.World.Truth.Beliefs.ViewOf(node.Id) is { Level: >= FeatureLevel.CommandRetries };

        private void RetryOrFinish()
        {
            if (_remainingSuccesses > 0 && workload.IsActive) workload.WakeAfterThinkTime(this, random);
            else workload.StartReplacementClient(random);
        }
    }
}
