using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that put messages into queues, and of workers that finish them, return them or die. Sometimes
/// another client repeats a put request, like a client that retries after losing its node.
/// </summary>
internal sealed class QueueWorkload(IClientEnvironment stage, Workload workload) : ClientWorkload(stage, workload)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private PutInQueue? _lastPutRequest;
    private long _messageCount;

    protected override void StartClient(NodeId node, RandomSource random)
    {
        // One client in five is a producer that keeps putting messages. The others are workers.
        if (random.Below(5) == 0) new RepeatingClient(this, node, random, NextPutRequest).Start(NextPutRequest(random));
        else new Worker(this, node, random).Start(new JoinQueue(PickQueue(random)));
    }

    private string PickQueue(RandomSource random) => $"{Id}/{random.Below(KeyCount)}";

    /// <summary>Creates a request to put a new message or, one time in five, repeats the previous request.</summary>
    private PutInQueue NextPutRequest(RandomSource random)
    {
        if (_lastPutRequest is not null && random.Below(5) == 0) return _lastPutRequest;
        _messageCount++;
        var text = $"{Id}/{_messageCount}";
        // The unique text is also the idempotency key (Once), which keeps a repeated request from taking effect twice.
        const int priorityCount = 4;
        var queue = PickQueue(random);
        var priority = (int)random.Below(priorityCount);
        _lastPutRequest = new PutInQueue(queue, text, priority, Once: text, Timeout);
        return _lastPutRequest;
    }

    /// <summary>
    /// Takes messages and finishes seven in eight. An unfinished message returns to the queue when the worker takes
    /// the next one.
    /// </summary>
    private sealed class Worker(QueueWorkload workload, NodeId node, RandomSource random)
        : ChainingClient(workload, node, random)
    {
        protected override ClientRequest? NextRequest(ClientAnswer answer)
        {
            // FirstCall is the number of the worker's JoinQueue request, by which later requests identify the queue.
            if (answer is QueuedMessage message && RandomSource.Below(8) > 0)
                return new FinishInQueue(FirstCall, message.Token);
            if (answer is not ProgramRefused) return new TakeFromQueue(FirstCall);

            // The node has refused the request, so this worker ends.
            OnEnded();
            return null;
        }
    }
}
