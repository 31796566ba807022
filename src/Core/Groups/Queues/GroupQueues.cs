using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Durable queues that give each message to one of several clients (paper 4.3.3), as the queue groups of the SAF
/// Message Service do. This component checks the requests. The replicated state carries them out by the rules of
/// <see cref="WorkQueue"/>.
/// </summary>
/// <remarks>
/// A client that receives messages is a worker, and joining a queue opens a session for it. A request to put or edit a
/// message becomes a command of the replicated state. In a request, <c>Once</c> is the idempotency key. A command's
/// <c>Level</c> is the protocol level that the command needs.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class GroupQueues : IComponent
{
    /// <summary>The queue rules that run inside the replicated state machine.</summary>
    public static StateProcedure Procedure { get; } = new QueueProcedure();

    public static ComponentKind Kind { get; } = new("queues", "replicated", Family: 27)
    {
        Create = _ => new GroupQueues(),
        Messages =
        [
            PutInQueue.Wire, JoinQueue.Wire, TakeFromQueue.Wire, FinishInQueue.Wire, QueueTold.Wire, QueuedMessage.Wire,
            PutWithLimit.Wire, EditQueue.Wire, ListQueue.Wire, QueueListed.Wire, PutWithOrder.Wire, ReturnToQueue.Wire,
            QueueReturned.Wire,
        ],
        Raises = [typeof(SessionRequest), typeof(ProgramCommand), typeof(StateQueried), typeof(SessionUndo)],
        Commands =
        [
            typeof(PutInQueue), typeof(JoinQueue), typeof(TakeFromQueue), typeof(FinishInQueue), typeof(PutWithLimit),
            typeof(EditQueue), typeof(ListQueue), typeof(PutWithOrder), typeof(ReturnToQueue),
        ],
    };

    public void Step(in Input input, Effects effects)
    {
        const string prefix = WorkQueue.Prefix;
        switch (input.Event)
        {
            case ClientRequest request when FindValidationError(request) is { } reason:
                effects.Answer(request.Call, new ProgramRefused(RefusalReason.Invalid, reason));
                break;
            case PutInQueue put:
                OnPut(put, effects);
                break;
            case PutWithLimit put:
                OnPutWithLimit(put, effects);
                break;
            case PutWithOrder put:
                OnPutWithOrder(put, effects);
                break;
            case EditQueue edit:
                OnEdit(edit, effects);
                break;
            case ListQueue list:
                effects.Raise(new StateQueried(list.Call, list));
                break;
            case JoinQueue join:
                effects.Raise(new SessionRequest(join.Call, prefix + join.Queue, Session: null, Data: default));
                break;
            case TakeFromQueue take:
                OnTake(take, effects);
                break;
            case ReturnToQueue unseen:
                OnReturnToQueue(unseen, effects);
                break;
            case FinishInQueue(var worker, var token) finish:
                effects.Raise(new SessionRequest(finish.Call, prefix, worker, new WorkerAct(token).Pack()));
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    /// <summary>Undoes the worker's earlier request for a message, because the worker never saw the answer.</summary>
    private void OnReturnToQueue(ReturnToQueue request, Effects effects)
    {
        // Take is the number of the call with which the worker asked for the message.
        var earlierCall = request.Call with { Number = request.Take };
        effects.Raise(new SessionUndo(earlierCall));
        effects.Answer(request.Call, new QueueReturned());
    }

    private static void OnPut(PutInQueue put, Effects effects)
    {
        var action = CreatePutAction(put.Queue, put.Text, new QueuedEntry(put.Priority));
        effects.Raise(CreateCommand(action, put.Once, put.Session, put.Call, put.Patience));
    }

    private static void OnPutWithLimit(PutWithLimit put, Effects effects)
    {
        var action = CreatePutAction(put.Queue, put.Text, new QueuedEntry(put.Priority, Limit: (ulong)put.Attempts));
        var command = CreateCommand(action, put.Once, put.Session, put.Call, put.Patience);
        effects.Raise(command with { Level = FeatureLevel.FailedMessages });
    }

    private static void OnPutWithOrder(PutWithOrder put, Effects effects)
    {
        // A limit of zero means that the attempts are unlimited.
        var entry = new QueuedEntry(put.Priority, Limit: (ulong)(put.Attempts ?? 0), Order: put.Order);
        var command =
            CreateCommand(CreatePutAction(put.Queue, put.Text, entry), put.Once, put.Session, put.Call, put.Patience);
        effects.Raise(command with { Level = FeatureLevel.QueueRetries });
    }

    private static void OnEdit(EditQueue edit, Effects effects)
    {
        var data = new QueueEdit(edit.Number, edit.Retries).Pack();
        var action = new StateAction(StateActionKind.Call, WorkQueue.MessagePrefix + edit.Queue, Data: data);
        var command = CreateCommand(action, edit.Once, edit.Session, edit.Call, edit.Patience);
        effects.Raise(command with { Level = FeatureLevel.FailedMessages });
    }

    private static void OnTake(TakeFromQueue take, Effects effects)
    {
        // WorkerAct either finishes a message or, with Finished set to null, asks for the next one.
        var data = new WorkerAct(Finished: null).Pack();
        effects.Raise(new SessionRequest(take.Call, WorkQueue.Prefix, take.Worker, data) { CanUndo = true });
    }

    private static StateAction CreatePutAction(string queue, string text, QueuedEntry entry) =>
        new(StateActionKind.Publish, WorkQueue.Prefix + queue, text, Data: entry.Pack());

    private static ProgramCommand CreateCommand(
        StateAction action, string idempotencyKey, SessionSequence? session, ClientCall call, TimeSpan timeout) =>
        new(new StateCommand(Conditions: [], [action], idempotencyKey, Session: session), call, timeout);

    /// <summary>Returns why the request is invalid; null if it is valid.</summary>
    private static string? FindValidationError(ClientRequest request) => request switch
    {
        PutInQueue { Priority: < 0 or > PutInQueue.LowestPriority } => "a priority is from 0, the highest, to 3",
        PutInQueue put => SessionLimits.ObjectionToName(put.Queue),
        PutWithLimit { Attempts: < 1 } or PutWithOrder { Attempts: < 1 } => "a message needs at least 1 attempt",
        // The other two kinds of put have the same rules for the priority and the name as a plain put.
        PutWithLimit put =>
            FindValidationError(new PutInQueue(put.Queue, put.Text, put.Priority, put.Once, put.Patience)),
        PutWithOrder put =>
            FindValidationError(new PutInQueue(put.Queue, put.Text, put.Priority, put.Once, put.Patience)),
        EditQueue edit => SessionLimits.ObjectionToName(edit.Queue),
        ListQueue list => SessionLimits.ObjectionToName(list.Queue),
        JoinQueue join => SessionLimits.ObjectionToName(join.Queue),
        _ => null,
    };
}
