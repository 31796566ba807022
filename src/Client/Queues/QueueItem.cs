namespace Ocf.Client;

/// <summary>A message of a queue that is not finished.</summary>
/// <param name="Number">No other message of any queue has the same.</param>
/// <param name="Text">What was put.</param>
/// <param name="Priority">That with which it was put.</param>
/// <param name="Attempts">How often it was given to a worker.</param>
/// <param name="State">Where it is now.</param>
/// <param name="Node">That of the worker which has it; else empty.</param>
public sealed record QueueItem(
    ulong Number, string Text, int Priority, ulong Attempts, QueueItemState State, string Node);

/// <summary>Where a message of a queue is.</summary>
public enum QueueItemState
{
    /// <summary>It waits for a worker.</summary>
    Waiting,

    /// <summary>A worker has it.</summary>
    Taken,

    /// <summary>
    /// It has reached its limit of attempts, and stays until it is removed or retried. Or it has no limit, has failed
    /// ten times, and is still retried with pauses.
    /// </summary>
    Failed,
}
