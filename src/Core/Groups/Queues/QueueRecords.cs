using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>What the replicated state keeps of a queue as a whole.</summary>
[Wire]
public sealed partial record QueueHead(int Length);

/// <summary>What the replicated state keeps of a message beside its text.</summary>
/// <param name="Attempts">How often it was given to a worker.</param>
/// <param name="Limit">After so many attempts it has failed; zero for the usual limit.</param>
/// <param name="Uncounted">The attempts that were cancelled, or came before an operator's retry.</param>
[Wire, ReleasedAt(3)]
public sealed partial record QueuedEntry(
    int Priority,
    ulong Attempts = 0,
    [Since(FeatureLevel.FailedMessages)] ulong Limit = 0,
    [Since(FeatureLevel.FailedMessages)] ulong Uncounted = 0)
{
    internal const int UsualLimit = 10;

    internal bool IsExhausted => Attempts - Uncounted >= (Limit == 0 ? UsualLimit : Limit);
}

/// <summary>An <see cref="EditQueue"/>, as the log has it.</summary>
[Wire]
internal sealed partial record QueueEdit(ulong Number, bool Retries);

/// <summary>What the replicated state keeps of a worker.</summary>
/// <param name="Wish">The request that waits for a message, or has got the present one; absent for none.</param>
/// <param name="Since">The revision at which the worker has asked for a message, or has got one.</param>
/// <param name="Message">The key of the message that it has; empty for none.</param>
[Wire]
public sealed partial record WorkerEntry(
    ProgramCall? Wish = null, ulong Since = 0, [Max(StateLimits.Key)] string Message = "");

/// <summary>What a worker does, as the log has it.</summary>
/// <param name="Finished">The token of the message that it has finished; absent if it wants the next one.</param>
[Wire]
public sealed partial record WorkerAct(ulong? Finished);
