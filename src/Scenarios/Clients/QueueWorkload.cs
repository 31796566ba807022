using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that put messages into queues, and of workers that finish them, return them or die. Sometimes
/// another client repeats a put request, like a client that retries after losing its node.
/// </summary>
internal sealed class QueueWorkload(IClientStage stage, Workload workload) : ClientWorkload(stage, workload)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private PutInQueue? _last;
    private long _put;

    protected override void BeginOn(NodeId node, RandomSource random)
    {
        if (random.Below(5) == 0) new AskingClient(this, node, random, NextMessage).Begin(NextMessage(random));
        else new Worker(this, node, random).Begin(new JoinQueue(DrawQueue(random)));
    }

    private string DrawQueue(RandomSource random) => $"{Id}/{random.Below(Keys)}";

    /// <summary>Creates a request to put a new message or, one time in five, repeats the previous request.</summary>
    private PutInQueue NextMessage(RandomSource random)
    {
        if (_last is not null && random.Below(5) == 0) return _last;
        _put++;
        var text = $"{Id}/{_put}";
        _last = new PutInQueue(DrawQueue(random), text, (int)random.Below(4), text, Timeout);
        return _last;
    }

    /// <summary>Takes messages and finishes seven in eight. The others go back when it takes the next.</summary>
    private sealed class Worker(QueueWorkload queues, NodeId node, RandomSource random)
        : ChainingClient(queues, node, random)
    {
        protected override ClientRequest? After(ClientAnswer answer)
        {
            if (answer is QueuedMessage got && RandomSource.Below(8) > 0)
                return new FinishInQueue(FirstCall, got.Token);
            if (answer is not ProgramRefused) return new TakeFromQueue(FirstCall);
            Ended();
            return null;
        }
    }
}
