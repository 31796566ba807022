using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A client's pending request to send one or more messages to a process group. The client gets one outcome for the
/// whole request: the outcome that all its messages share, or <c>GroupOutcome.Unknown</c> if their outcomes differ.
/// </summary>
internal sealed class PendingSend(ClientCall call, int messageCount, bool needsQuorum = false)
{
    // The combined outcome of the messages that have been delivered so far; null before the first.
    private GroupOutcome? _outcomeSoFar;

    /// <summary>The call to answer. A retry with the same idempotency key replaces it.</summary>
    public ClientCall Call { get; set; } = call;

    /// <summary>The outcome that the client was sent; null until the request is answered.</summary>
    public GroupOutcome? Outcome { get; private set; }

    public bool NeedsQuorum { get; set; } = needsQuorum;

    /// <summary>How many of the request's messages have not been delivered yet.</summary>
    public int RemainingMessages { get; private set; } = messageCount;

    /// <summary>Records the outcome of the request's next message, and answers the client after the last one.</summary>
    public void RecordOutcome(GroupOutcome outcome, Effects effects)
    {
        Invariant.That(RemainingMessages > 0);
        RemainingMessages--;
        if (RemainingMessages == 0) Complete(outcome, effects);
        else _outcomeSoFar = CombineWith(outcome);
    }

    /// <summary>Answers the client with the combined outcome of all its messages.</summary>
    /// <param name="outcome">The outcome of the messages whose outcome has not been recorded yet.</param>
    public void Complete(GroupOutcome outcome, Effects effects)
    {
        Invariant.That(Outcome is null);
        Outcome = CombineWith(outcome);
        effects.Answer(Call, new SaidInGroup(Outcome.Value));
    }

    private GroupOutcome CombineWith(GroupOutcome next) =>
        _outcomeSoFar is null || _outcomeSoFar == next ? next : GroupOutcome.Unknown;
}
