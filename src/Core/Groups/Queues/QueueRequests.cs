using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>A client puts a message into a queue. A <see cref="StateChanged"/> gives its number.</summary>
/// <param name="Priority">From 0, the highest, to 3. A message passes those of lower priorities.</param>
/// <param name="Once">
/// An id that keeps a retried request from taking effect twice; see <see cref="StateCommand"/>.
/// </param>
/// <param name="Patience">The timeout for the answer, at most an hour.</param>
[Wire(27, 16), Since(2), ReleasedAt(2)]
public sealed partial record PutInQueue(
    [Max(SessionLimits.Name)] string Queue,
    [Max(StateLimits.Value)] string Text,
    int Priority,
    [Max(StateCommand.MaxOnce)] string Once,
    TimeSpan Patience,
    [Since(3)] SessionSequence? Session = null) : ClientRequest
{
    public const int LowestPriority = 3;

    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>A client is a worker of a queue for as long as this request lasts.</summary>
[Wire(27, 17), Since(2)]
public sealed partial record JoinQueue([Max(SessionLimits.Name)] string Queue) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// A worker waits for the next message. If it holds an unfinished message, that one returns to the queue, as it also
/// does when the worker leaves, dies or loses its node.
/// </summary>
/// <param name="Worker">The number of the call by which the client has joined.</param>
[Wire(27, 18), Since(2)]
public sealed partial record TakeFromQueue(ulong Worker) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>A worker has finished its message, which is then removed from the queue.</summary>
/// <param name="Worker">The number of the call by which the client has joined.</param>
/// <param name="Token">The token of the <see cref="QueuedMessage"/>.</param>
[Wire(27, 19), Since(2)]
public sealed partial record FinishInQueue(ulong Worker, ulong Token) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>A worker has joined, or has finished its message.</summary>
/// <param name="Length">The messages in the queue, with those that workers have and those that have failed.</param>
[Wire(27, 20), Since(2)]
public sealed partial record QueueTold(int Length) : ClientAnswer;

/// <summary>A message that is now assigned to this worker alone.</summary>
/// <param name="Number">The message's number, unique across all queues.</param>
/// <param name="Attempt">Counts from one how often the message was given to a worker.</param>
/// <param name="Token">Greater than that of each earlier attempt, so it can serve as a fencing token.</param>
[Wire(27, 21), Since(2)]
public sealed partial record QueuedMessage(
    ulong Number, [Max(StateLimits.Value)] string Text, int Priority, ulong Attempt, ulong Token) : ClientAnswer;

/// <summary>
/// A <see cref="PutInQueue"/> with a limit of attempts. It is a separate request because a node of an earlier release
/// would silently skip a new field.
/// </summary>
[Wire(27, 22), Since(FeatureLevel.FailedMessages)]
internal sealed partial record PutWithLimit(
    [Max(SessionLimits.Name)] string Queue,
    [Max(StateLimits.Value)] string Text,
    int Priority,
    int Attempts,
    [Max(StateCommand.MaxOnce)] string Once,
    TimeSpan Patience,
    SessionSequence? Session = null) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// A client removes a message, also one that a worker has. The <see cref="StateChanged"/> is a conflict if the queue
/// has no such message.
/// </summary>
/// <param name="Retries">Instead of removing a failed message, gives it all its attempts again.</param>
[Wire(27, 23), Since(FeatureLevel.FailedMessages)]
internal sealed partial record EditQueue(
    [Max(SessionLimits.Name)] string Queue,
    ulong Number,
    bool Retries,
    [Max(StateCommand.MaxOnce)] string Once,
    TimeSpan Patience,
    SessionSequence? Session = null) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>A client asks for the messages of a queue. Without quorum it waits.</summary>
/// <param name="After">Only those with a greater number.</param>
[Wire(27, 24), Since(FeatureLevel.FailedMessages)]
internal sealed partial record ListQueue([Max(SessionLimits.Name)] string Queue, ulong After)
    : ClientRequest, IStateQuery
{
    public override ClientAccess Needs => ClientAccess.Read;

    public ClientAnswer AnswerFrom(StateEditor state) => new WorkQueue(state, WorkQueue.Prefix + Queue).List(After);
}

/// <summary>Some messages of a queue, in the order of their numbers.</summary>
/// <param name="IsMore">There are later ones, for another request.</param>
[Wire(27, 25), Since(FeatureLevel.FailedMessages)]
internal sealed partial record QueueListed(
    [Max(StatePiece.MaxParts)] IReadOnlyList<ListedMessage> Messages, bool IsMore) : ClientAnswer;

/// <summary>
/// A <see cref="PutInQueue"/> with an ordering rule. It is a separate request because a node of an earlier release
/// would silently skip a new field.
/// </summary>
/// <param name="Attempts">Absent for no limit.</param>
[Wire(27, 26), Since(FeatureLevel.QueueRetries)]
internal sealed partial record PutWithOrder(
    [Max(SessionLimits.Name)] string Queue,
    [Max(StateLimits.Value)] string Text,
    int Priority,
    QueueOrder Order,
    int? Attempts,
    [Max(StateCommand.MaxOnce)] string Once,
    TimeSpan Patience,
    SessionSequence? Session = null) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// A worker gives back a message that it never saw, because the answer to its last take may have crossed with its
/// cancellation. The message keeps its place and uses up no attempt. The answer is a <see cref="QueueReturned"/>.
/// </summary>
/// <param name="Take">The number of the call by which the worker has asked for the message.</param>
[Wire(27, 27), Since(FeatureLevel.UnseenMessages)]
internal sealed partial record ReturnToQueue(ulong Take) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>Confirms that the node forwards the return before any later request of the worker.</summary>
[Wire(27, 28), Since(FeatureLevel.UnseenMessages)]
internal sealed partial record QueueReturned : ClientAnswer;

/// <summary>A message that is not finished.</summary>
/// <param name="Node">The node of the worker that has the message; empty if none does.</param>
[Wire]
internal readonly partial record struct ListedMessage(
    ulong Number, [Max(StateLimits.Value)] string Text, int Priority, ulong Attempts, bool HasFailed,
    [Max(255)] string Node);
