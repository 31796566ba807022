using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload on one queue whose messages use every delivery order, and allow either a few attempts or unlimited ones.
/// Its workers fail on every third message until that message has been paused twice, and return some messages
/// unprocessed. Operators list, remove and retry messages.
/// </summary>
internal sealed class FailingQueueWorkload(IClientEnvironment environment, Workload workload)
    : ClientWorkload(environment, workload)
{
    /// <summary>
    /// Ends the text of each message that is put with <see cref="PutWithOrder"/>. Workers return only such messages,
    /// because a cluster that accepts that request does not count a return as a failed attempt.
    /// </summary>
    private const string OrderedSuffix = "/ordered";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private Auditor? _auditor;
    private long _messageCount;

    protected override void StartClient(NodeId node, RandomSource random)
    {
        if (_auditor is null)
        {
            _auditor = new Auditor(this, new RandomSource(Stage.Choices, "workload", $"{Id}/audit"));
            _auditor.OnWake();
        }

        // A quarter of the clients put messages. A quarter of the others are operators, and the rest are workers.
        if (random.Below(4) == 0) new RepeatingClient(this, node, random, NextPutRequest).Start(NextPutRequest(random));
        else if (random.Below(4) == 0) new Operator(this, node, random).Start(new ListQueue(Id, After: 0));
        else new Worker(this, node, random).Start(new JoinQueue(Id));
    }

    /// <summary>Lets the auditor report its listings again, now that a series of clients has ended.</summary>
    protected override void OnSlotFinished() => _auditor?.ReportedListings.Clear();

    /// <summary>
    /// Creates a request that puts the next message, with a random priority, order and attempt limit.
    /// </summary>
    private ClientRequest NextPutRequest(RandomSource random)
    {
        _messageCount++;
        var text = $"{Id}/{_messageCount}";
        var priority = (int)random.Below(4);
        var attempts = (int)random.Between(1, 3);
        // Once is empty, so the request has no id by which a repetition could be recognised.
        if (random.Below(2) == 0) return new PutWithLimit(Id, text, priority, attempts, Once: "", Timeout);
        var order = (QueueOrder)random.Below(3);
        int? attemptLimit = random.Below(3) == 0 ? null : attempts;
        return new PutWithOrder(Id, text + OrderedSuffix, priority, order, attemptLimit, Once: "", Timeout);
    }

    /// <summary>Takes messages from the queue, and finishes them, returns them or fails on them.</summary>
    private sealed class Worker(ClientWorkload workload, NodeId node, RandomSource random)
        : ChainingClient(workload, node, random)
    {
        protected override ClientRequest? NextRequest(ClientAnswer answer)
        {
            // A request refers to earlier ones by their call numbers: FirstCall has joined the queue, and LastCall has
            // fetched the message.
            if (answer is QueuedMessage message)
            {
                if (message.Text.EndsWith(OrderedSuffix, StringComparison.Ordinal) && RandomSource.Below(8) == 0)
                    return new ReturnToQueue(LastCall);
                var isFailingMessage = message.Number % 3 == 0;
                // After AttemptsBeforeBackoff attempts, the queue pauses a message before each further attempt.
                var wasPausedTwice = message.Attempt > QueuedEntry.AttemptsBeforeBackoff + 1;
                if (!isFailingMessage || wasPausedTwice) return new FinishInQueue(FirstCall, message.Token);
                // Otherwise the worker takes the next message without finishing this one, which fails this attempt.
            }

            if (answer is not ProgramRefused) return new TakeFromQueue(FirstCall);
            OnEnded();
            return null;
        }
    }

    /// <summary>Alternates between listing the queue, and removing or retrying a random message of the list.</summary>
    private sealed class Operator(ClientWorkload workload, NodeId node, RandomSource random)
        : ChainingClient(workload, node, random)
    {
        private readonly string _queueName = workload.Id;

        protected override ClientRequest? NextRequest(ClientAnswer answer)
        {
            if (answer is not QueueListed([_, ..] messages, _)) return new ListQueue(_queueName, After: 0);
            var message = messages[(int)RandomSource.Below(messages.Count)];
            var retriesInsteadOfRemoving = RandomSource.Below(2) == 0;
            return new EditQueue(_queueName, message.Number, retriesInsteadOfRemoving, Once: "", Timeout);
        }
    }

    /// <summary>
    /// Lists the queue repeatedly after the workload has ended. The last attempt at a message may be assigned to a
    /// worker that dies before receiving it, so only a listing shows the checker that the message is no longer due for
    /// delivery.
    /// </summary>
    private sealed class Auditor(ClientWorkload workload, RandomSource random) : ITimedClient
    {
        private IClientConnection? _link;
        private NodeId _node;
        private ulong _lastCall;

        /// <summary>
        /// The distinct listings since the last client ended. Each is reported only once, because a run does not end
        /// while the checkers receive new events.
        /// </summary>
        public List<ClientAnswer> ReportedListings { get; } = [];

        public void OnWake()
        {
            workload.Stage.ScheduleWake(Timeout.Ticks, this);
            OnEnded(); // Closes the connection of the previous listing.
            if (workload.IsActive || workload.Stage.PickRunningNode(random) is not { } node) return;
            _link = workload.Stage.Connect(node, this);
            _node = node;
            RequestListing(0);
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            if (answer is QueueListed([.., var last], IsMore: true)) RequestListing(last.Number);
            if (ReportedListings.Contains(answer)) return;
            ReportedListings.Add(answer);
            // The checkers expect the exchanges of a complete client, so record a request, its answer, and then null,
            // which marks the client's end.
            foreach (var message in new Message?[] { new ListQueue(workload.Id, After: 0), answer, null })
                workload.Stage.RecordExchange(_node, new ProgramTalked(this, message));
        }

        public void OnEnded()
        {
            if (_link is not { } link) return;
            _link = null;
            link.EndCall(_lastCall);
            link.Close();
        }

        private void RequestListing(ulong after) => _link?.Send(++_lastCall, new ListQueue(workload.Id, after));
    }
}
