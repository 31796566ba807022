namespace Ocf.Real;

/// <summary>
/// A port that batches the output of all steps in one turn of the node's loop, to save system calls and wake-ups.
/// </summary>
internal interface IBatchingPort
{
    /// <summary>
    /// Milliseconds until the port needs a <see cref="Flush"/> even if no input arrives, or -1 for never.
    /// </summary>
    int MillisecondsUntilFlush => Timeout.Infinite;

    /// <summary>
    /// Sends the batched output. Called on the node's thread at the end of each turn, and also during a long turn.
    /// </summary>
    void Flush();
}
