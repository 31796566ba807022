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

    protected override void BeginOn(NodeId node, Dice dice)
    {
        if (dice.Below(5) == 0) new AskingClient(this, node, dice, NextMessage).Begin(NextMessage(dice));
        else new Worker(this, node, dice).Begin(new JoinQueue(DrawQueue(dice)));
    }

    private string DrawQueue(Dice dice) => $"{Id}/{dice.Below(Keys)}";

    private PutInQueue NextMessage(Dice dice)
    {
        if (_last is not null && dice.Below(5) == 0) return _last;
        var text = $"{Id}/{++_put}";
        return _last = new PutInQueue(DrawQueue(dice), text, (int)dice.Below(4), text, Timeout);
    }

    private sealed class Worker(QueueWorkload queues, NodeId node, Dice dice) : ChainingClient(queues, node, dice)
    {
        protected override ClientRequest? After(ClientAnswer answer)
        {
            if (answer is QueuedMessage got && Dice.Below(8) > 0) return new FinishInQueue(FirstCall, got.Token);
            if (answer is not ProgramRefused) return new TakeFromQueue(FirstCall);
            Ended();
            return null;
        }
    }
}
