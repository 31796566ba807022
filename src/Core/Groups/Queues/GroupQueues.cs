using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Durable queues that give each message to one of several clients (paper 4.3.3), as the queue groups of the SAF
/// Message Service do. This component checks the requests. The replicated state carries them out by the rules of
/// <see cref="WorkQueue"/>.
/// </summary>
public sealed class GroupQueues : IComponent
{
    public static StateProcedure Procedure { get; } = new QueueProcedure();

    public static ComponentKind Kind { get; } = new("queues", "replicated", 27)
    {
        Create = _ => new GroupQueues(),
        Messages =
        [
            PutInQueue.Wire, JoinQueue.Wire, TakeFromQueue.Wire, FinishInQueue.Wire, QueueTold.Wire, QueuedMessage.Wire,
        ],
        Raises = [typeof(SessionRequest), typeof(ProgramCommand)],
        Commands = [typeof(PutInQueue), typeof(JoinQueue), typeof(TakeFromQueue), typeof(FinishInQueue)],
    };

    public void Step(in Input input, Effects effects)
    {
        const string prefix = WorkQueue.Prefix;
        switch (input.Event)
        {
            case ClientRequest request when Objection(request) is { } why:
                effects.Answer(request.Call, new ProgramRefused(RefusalReason.Invalid, why));
                break;
            case PutInQueue put:
                var entry = new QueuedEntry(put.Priority).Pack();
                var action = new StateAction(StateActionKind.Publish, prefix + put.Queue, put.Text, Data: entry);
                var command = new StateCommand([], [action], put.Once, Session: put.Session);
                effects.Raise(new ProgramCommand(command, put.Call, put.Patience));
                break;
            case JoinQueue join:
                effects.Raise(new SessionRequest(join.Call, prefix + join.Queue, null, default));
                break;
            case TakeFromQueue take:
                effects.Raise(new SessionRequest(take.Call, prefix, take.Worker, new WorkerAct(null).Pack()));
                break;
            case FinishInQueue(var worker, var token) finish:
                effects.Raise(new SessionRequest(finish.Call, prefix, worker, new WorkerAct(token).Pack()));
                break;
        }
    }

    private static string? Objection(ClientRequest request) => request switch
    {
        PutInQueue { Priority: < 0 or > PutInQueue.LowestPriority } => "a priority is from 0, the highest, to 3",
        PutInQueue put => SessionLimits.ObjectionToName(put.Queue),
        JoinQueue join => SessionLimits.ObjectionToName(join.Queue),
        _ => null,
    };
}
