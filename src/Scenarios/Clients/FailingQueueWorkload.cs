using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload on one queue whose messages use every delivery order, and allow either a few attempts or unlimited ones.
/// Its workers fail on every third message until that message has been paused twice, and return some messages
/// unprocessed. Operators list, remove and retry messages.
/// </summary>
internal sealed class FailingQueueWorkload(IClientStage stage, Workload workload) : ClientWorkload(stage, workload)
{
    /// <summary>
    /// Marks messages that are accepted only by a cluster in which returning a message does not use up an attempt.
    /// </summary>
    private const string Ordered = "/ordered";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private Auditor? _auditor;
    private long _put;

    protected override void BeginOn(NodeId node, RandomSource random)
    {
        if (_auditor is null)
        {
            _auditor = new Auditor(this, new RandomSource(Stage.Choices, "workload", $"{Id}/audit"));
            _auditor.OnWake();
        }
        if (random.Below(4) == 0) new AskingClient(this, node, random, NextMessage).Begin(NextMessage(random));
        else if (random.Below(4) == 0) new Operator(this, node, random).Begin(new ListQueue(Id, After: 0));
        else new Worker(this, node, random).Begin(new JoinQueue(Id));
    }

    protected override void OnClientDone() => _auditor?.Noted.Clear();

    private ClientRequest NextMessage(RandomSource random)
    {
        _put++;
        var text = $"{Id}/{_put}";
        var priority = (int)random.Below(4);
        var attempts = (int)random.Between(1, 3);
        if (random.Below(2) == 0) return new PutWithLimit(Id, text, priority, attempts, Once: "", Timeout);
        var order = (QueueOrder)random.Below(3);
        return new PutWithOrder(
            Id, text + Ordered, priority, order, random.Below(3) == 0 ? null : attempts, Once: "", Timeout);
    }

    /// <summary>Takes messages from the queue, and finishes them, returns them or fails on them.</summary>
    private sealed class Worker(ClientWorkload queue, NodeId node, RandomSource random)
        : ChainingClient(queue, node, random)
    {
        protected override ClientRequest? After(ClientAnswer answer)
        {
            if (answer is QueuedMessage got)
            {
                if (got.Text.EndsWith(Ordered, StringComparison.Ordinal) && RandomSource.Below(8) == 0)
                    return new ReturnToQueue(LastCall);
                // Taking the next message without finishing this one counts as a failed attempt.
                var succeeds = got.Number % 3 > 0 || got.Attempt > QueuedEntry.FirstAttempts + 1;
                if (succeeds) return new FinishInQueue(FirstCall, got.Token);
            }

            if (answer is not ProgramRefused) return new TakeFromQueue(FirstCall);
            Ended();
            return null;
        }
    }

    /// <summary>Alternates between listing the queue, and removing or retrying a random message of the list.</summary>
    private sealed class Operator(ClientWorkload queue, NodeId node, RandomSource random)
        : ChainingClient(queue, node, random)
    {
        private readonly string _queue = queue.Id;

        protected override ClientRequest? After(ClientAnswer answer)
        {
            if (answer is not QueueListed([_, ..] all, _)) return new ListQueue(_queue, After: 0);
            var message = all[(int)RandomSource.Below(all.Count)];
            return new EditQueue(_queue, message.Number, RandomSource.Below(2) == 0, Once: "", Timeout);
        }
    }

    /// <summary>
    /// Lists the queue repeatedly after the workload has ended. The last attempt at a message may be assigned to a
    /// worker that dies before receiving it, so only a listing shows the checker that the message is no longer due for
    /// delivery.
    /// </summary>
    private sealed class Auditor(ClientWorkload queue, RandomSource random) : IWorkingClient
    {
        private IClientLink? _link;
        private NodeId _node;
        private ulong _call;

        /// <summary>
        /// The distinct listings since the last client ended. Each is reported only once, because a run does not end
        /// while the checkers receive new events.
        /// </summary>
        public List<ClientAnswer> Noted { get; } = [];

        public void OnWake()
        {
            queue.Stage.Wake(Timeout.Ticks, this);
            Ended(); // Closes the connection of the previous listing.
            if (queue.HasMore || queue.Stage.DrawRunning(random) is not { } node) return;
            _link = queue.Stage.Connect(node, this);
            _node = node;
            List(0);
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            if (answer is QueueListed([.., var last], IsMore: true)) List(last.Number);
            if (Noted.Contains(answer)) return;
            Noted.Add(answer);
            // Report the listing as a whole client: its request, its answer, and null for its end.
            foreach (var what in new Message?[] { new ListQueue(queue.Id, After: 0), answer, null })
                queue.Stage.Note(_node, new ProgramTalked(this, what));
        }

        public void Ended()
        {
            if (_link is not { } link) return;
            _link = null;
            link.End(_call);
            link.Close();
        }

        private void List(ulong after) => _link?.Ask(++_call, new ListQueue(queue.Id, after));
    }
}
