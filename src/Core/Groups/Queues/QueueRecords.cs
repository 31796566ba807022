using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The stored state of a queue as a whole.</summary>
/// <param name="Length">The number of unfinished messages, including assigned and failed ones.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record QueueHead(int Length);

/// <summary>The metadata that the replicated state stores beside the text of a queued message.</summary>
/// <param name="Attempts">How often the message was given to a worker.</param>
/// <param name="Limit">
/// The number of attempts after which the message is set aside as failed, so that no worker gets it until an operator
/// retries it; zero for no limit.
/// </param>
/// <param name="Uncounted">
/// How many of the attempts do not count towards the limit. These are the attempts before an operator's retry. At
/// protocol level 4 they also include attempts whose worker cancelled its request.
/// </param>
/// <param name="IsFailing">
/// The message has no limit and has failed ten times, so a pause (a backoff) precedes each further attempt.
/// </param>
/// <param name="IsPaused">No worker gets the message until the leader of the replicated log ends the pause.</param>
[Wire, ReleasedAt(3, 4)]
[EditorBrowsable(EditorBrowsableState.Never)]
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
    /// The number of unfinished attempts after which a message without a limit is retried with pauses. Protocol level 4
    /// has no pauses, and sets the message aside instead.
    /// </summary>
    internal const int AttemptsBeforeBackoff = 10;

    private const int MaxPauseSeconds = 30;

    /// <summary>Keeps the shift that doubles the pause from overflowing.</summary>
    private const ulong MaxDoublings = 32;

    /// <summary>Whether the message has used up its attempts, and must now be set aside or paused.</summary>
    internal bool IsExhausted => CountedAttempts >= (Limit == 0 ? AttemptsBeforeBackoff : Limit);

    /// <summary>
    /// Whether the message keeps its position in the queue after an unfinished attempt, instead of going to the back.
    /// </summary>
    internal bool KeepsPlace =>
        Order == QueueOrder.Strict || (Order != QueueOrder.Loose && CountedAttempts < AttemptsBeforeBackoff);

    /// <summary>
    /// The backoff before the next attempt. It is one second after <see cref="AttemptsBeforeBackoff"/> attempts, and
    /// doubles with each further one up to the maximum.
    /// </summary>
    internal TimeSpan BackoffDelay
    {
        get
        {
            var doublings = (int)Math.Min(CountedAttempts - AttemptsBeforeBackoff, MaxDoublings);
            return TimeSpan.FromSeconds(Math.Min(1L << doublings, MaxPauseSeconds));
        }
    }

    private ulong CountedAttempts => Attempts - Uncounted;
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

/// <summary>An <see cref="EditQueue"/> request, in the form in which it is stored in the log.</summary>
/// <param name="Number">The number of the message.</param>
/// <param name="Retries">True to retry the failed message, and false to remove the message.</param>
[Wire]
internal sealed partial record QueueEdit(ulong Number, bool Retries);

/// <summary>The stored state of a worker's session with a queue.</summary>
/// <param name="Wish">
/// The worker's request for a message; null if the worker is idle. It stays set while the worker holds the message.
/// </param>
/// <param name="Since">
/// The revision of the replicated state at which the worker asked for a message, or received one. While the worker
/// holds a message, this revision is also the token by which the worker finishes that message.
/// </param>
/// <param name="Message">The key of the message that the worker holds; empty for none.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WorkerEntry(
    ProgramCall? Wish = null, ulong Since = 0, [Max(StateLimits.Key)] string Message = "");

/// <summary>A worker's request to get or to finish a message, in the form in which it is stored in the log.</summary>
/// <param name="Finished">The token of the finished message; null if the worker asks for the next one.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WorkerAct(ulong? Finished);
