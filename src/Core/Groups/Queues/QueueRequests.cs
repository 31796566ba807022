using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>A client puts a message into a queue. A <see cref="StateChanged"/> gives its number.</summary>
/// <param name="Priority">From 0, the highest, to 3. A message passes those of lower priorities.</param>
/// <param name="Once">See <see cref="StateCommand"/>.</param>
/// <param name="Patience">The time within which it is answered, at most an hour.</param>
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
/// A worker waits for the next message. It gives back the message that it has and has not finished, and so it does
/// when it leaves, dies or loses its node.
/// </summary>
/// <param name="Worker">The number of the call by which the client has joined.</param>
[Wire(27, 18), Since(2)]
public sealed partial record TakeFromQueue(ulong Worker) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>A worker is done with its message, which goes from the queue.</summary>
/// <param name="Worker">The number of the call by which the client has joined.</param>
/// <param name="Token">That of the <see cref="QueuedMessage"/>.</param>
[Wire(27, 19), Since(2)]
public sealed partial record FinishInQueue(ulong Worker, ulong Token) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>A worker has joined, or has finished its message.</summary>
/// <param name="Length">The messages in the queue, with those that workers have.</param>
[Wire(27, 20), Since(2)]
public sealed partial record QueueTold(int Length) : ClientAnswer;

/// <summary>A message that this worker alone has now.</summary>
/// <param name="Number">No other message of any queue has the same.</param>
/// <param name="Attempt">Counts from one how often the message was given to a worker.</param>
/// <param name="Token">Greater than that of each earlier attempt, so it can serve as a fencing token.</param>
[Wire(27, 21), Since(2)]
public sealed partial record QueuedMessage(
    ulong Number, [Max(StateLimits.Value)] string Text, int Priority, ulong Attempt, ulong Token) : ClientAnswer;
