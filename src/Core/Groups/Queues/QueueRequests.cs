using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A client's request to put a message into a queue. The answer is a <see cref="StateChanged"/>, whose revision is the
/// number of the message.
/// </summary>
/// <param name="Priority">From 0, the highest, to 3. A message overtakes those of lower priorities.</param>
/// <param name="Once">
/// An id that keeps a retried request from taking effect twice; see <see cref="StateCommand"/>.
/// </param>
/// <param name="Patience">The timeout for the answer, at most an hour.</param>
[Wire(27, 16), Since(2), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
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

/// <summary>A client's request to join a queue as a worker. It stays a worker while this request is open.</summary>
[Wire(27, 17), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record JoinQueue([Max(SessionLimits.Name)] string Queue) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// A worker waits for the next message. If it holds an unfinished message, that one returns to the queue, as it also
/// does when the worker leaves, dies or loses its node.
/// </summary>
/// <param name="Worker">Identifies the worker: the call number of its <see cref="JoinQueue"/> request.</param>
[Wire(27, 18), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record TakeFromQueue(ulong Worker) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>A worker has finished its message, which is then removed from the queue.</summary>
/// <param name="Worker">Identifies the worker: the call number of its <see cref="JoinQueue"/> request.</param>
/// <param name="Token">The token of the <see cref="QueuedMessage"/>.</param>
[Wire(27, 19), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FinishInQueue(ulong Worker, ulong Token) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>The answer to <see cref="JoinQueue"/> and to <see cref="FinishInQueue"/>.</summary>
/// <param name="Length">The number of messages in the queue, including assigned and failed ones.</param>
[Wire(27, 20), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record QueueTold(int Length) : ClientAnswer;

/// <summary>The answer to <see cref="TakeFromQueue"/>: a message that is now assigned to this worker alone.</summary>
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
/// A client's request to remove or retry a message, even one that a worker holds. The answer is a
/// <see cref="StateChanged"/>, which reports a conflict if the queue has no such message.
/// </summary>
/// <param name="Number">The number of the message.</param>
/// <param name="Retries">True to give a failed message all its attempts again, instead of removing it.</param>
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

/// <summary>A client's request for a page of the messages of a queue. Without quorum the request waits.</summary>
/// <param name="After">Only messages with a greater number are listed.</param>
[Wire(27, 24), Since(FeatureLevel.FailedMessages)]
internal sealed partial record ListQueue([Max(SessionLimits.Name)] string Queue, ulong After)
    : ClientRequest, IStateQuery
{
    public override ClientAccess Needs => ClientAccess.Read;

    public ClientAnswer CreateAnswer(StateEditor state) =>
        new WorkQueue(state, WorkQueue.Prefix + Queue).ListMessages(After);
}

/// <summary>The answer to <see cref="ListQueue"/>: a page of messages, in the order of their numbers.</summary>
/// <param name="IsMore">There are later messages, which the client must fetch with another request.</param>
[Wire(27, 25), Since(FeatureLevel.FailedMessages)]
internal sealed partial record QueueListed(
    [Max(StatePiece.MaxParts)] IReadOnlyList<ListedMessage> Messages, bool IsMore) : ClientAnswer;

/// <summary>
/// A <see cref="PutInQueue"/> with an ordering rule. It is a separate request because a node of an earlier release
/// would silently skip a new field.
/// </summary>
/// <param name="Attempts">The limit of attempts; null for no limit.</param>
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
/// A worker's request to give back a message that it never saw. The worker has cancelled a <see cref="TakeFromQueue"/>
/// whose answer may already have been on its way. The message keeps its place and uses up no attempt. The answer is a
/// <see cref="QueueReturned"/>.
/// </summary>
/// <param name="Take">The call number of the cancelled <see cref="TakeFromQueue"/> request.</param>
[Wire(27, 27), Since(FeatureLevel.UnseenMessages)]
internal sealed partial record ReturnToQueue(ulong Take) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// The answer to <see cref="ReturnToQueue"/>. It confirms that the node forwards that request before any later request
/// of the worker.
/// </summary>
[Wire(27, 28), Since(FeatureLevel.UnseenMessages)]
internal sealed partial record QueueReturned : ClientAnswer;

/// <summary>One unfinished message in a <see cref="QueueListed"/> answer.</summary>
/// <param name="Node">The node of the worker that has the message; empty if none does.</param>
[Wire]
internal readonly partial record struct ListedMessage(
    ulong Number, [Max(StateLimits.Value)] string Text, int Priority, ulong Attempts, bool HasFailed,
    [Max(255)] string Node);
