using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>What the replicated state keeps of a queue as a whole.</summary>
[Wire]
public sealed partial record QueueHead(int Length);

/// <summary>What the replicated state keeps of a message beside its text.</summary>
/// <param name="Attempts">How often it was given to a worker.</param>
/// <param name="Limit">The number of attempts after which the message is set aside; zero for no limit.</param>
/// <param name="Uncounted">
/// Attempts that do not count: those before an operator's retry, and at level 4 the cancelled ones.
/// </param>
/// <param name="IsFailing">It has no limit and has failed its first attempts, so it is retried with pauses.</param>
/// <param name="IsPaused">No worker gets it until the leader ends the pause.</param>
[Wire, ReleasedAt(3, 4)]
public sealed partial record QueuedEntry(
    int Priority,
    ulong Attempts = 0,
    [Since(FeatureLevel.FailedMessages)] ulong Limit = 0,
    [Since(FeatureLevel.FailedMessages)] ulong Uncounted = 0,
    [Since(FeatureLevel.QueueRetries)] QueueOrder Order = default,
    [Since(FeatureLevel.QueueRetries)] bool IsFailing = false,
    [Since(FeatureLevel.QueueRetries)] bool IsPaused = false)
{
    /// <summary>
    /// The number of attempts for which a message keeps its place in the queue. At level 4 it is the default limit.
    /// </summary>
    internal const int FirstAttempts = 10;

    private const int MaxPauseSeconds = 30;

    /// <summary>Keeps the shift that doubles the pause from overflowing.</summary>
    private const ulong MaxDoublings = 32;

    internal bool IsExhausted => Counted >= (Limit == 0 ? FirstAttempts : Limit);

    internal bool KeepsPlace => Order == QueueOrder.Strict || (Order != QueueOrder.Loose && Counted < FirstAttempts);

    /// <summary>
    /// The backoff before the next attempt: one second after the first attempts, doubling with each further one up to
    /// the maximum.
    /// </summary>
    internal TimeSpan Pause =>
        TimeSpan.FromSeconds(Math.Min(1L << (int)Math.Min(Counted - FirstAttempts, MaxDoublings), MaxPauseSeconds));

    private ulong Counted => Attempts - Uncounted;
}

/// <summary>When later messages of a queue may pass one that is not finished.</summary>
public enum QueueOrder
{
    /// <summary>They may pass it after its first ten attempts, and while another worker has it.</summary>
    Default,

    /// <summary>Never: no worker gets a message behind it until it is finished, removed or set aside.</summary>
    Strict,

    /// <summary>They may pass it after its first attempt, and while another worker has it.</summary>
    Loose,
}

/// <summary>An <see cref="EditQueue"/>, as the log has it.</summary>
[Wire]
internal sealed partial record QueueEdit(ulong Number, bool Retries);

/// <summary>What the replicated state keeps of a worker.</summary>
/// <param name="Wish">
/// The request that is waiting for a message, or that received the current one; absent for none.
/// </param>
/// <param name="Since">The revision at which the worker has asked for a message, or has got one.</param>
/// <param name="Message">The key of the message that it has; empty for none.</param>
[Wire]
public sealed partial record WorkerEntry(
    ProgramCall? Wish = null, ulong Since = 0, [Max(StateLimits.Key)] string Message = "");

/// <summary>What a worker does, as the log has it.</summary>
/// <param name="Finished">The token of the message that it has finished; absent if it wants the next one.</param>
[Wire]
public sealed partial record WorkerAct(ulong? Finished);
