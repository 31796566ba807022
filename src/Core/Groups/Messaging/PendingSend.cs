using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A client's pending request to send one or more messages. Its outcome is unknown unless all its messages have the
/// same outcome.
/// </summary>
internal sealed class PendingSend(ClientCall call, int messages, bool needsQuorum = false)
{
    // The combined outcome of the messages that have been delivered so far; null before the first.
    private GroupOutcome? _soFar;

    public ClientCall Call { get; set; } = call;

    /// <summary>The outcome that the client was sent; null until the request is answered.</summary>
    public GroupOutcome? Outcome { get; private set; }

    public bool NeedsQuorum { get; set; } = needsQuorum;

    /// <summary>How many of the request's messages have not been delivered yet.</summary>
    public int Left { get; private set; } = messages;

    /// <summary>Records the outcome of the request's next message, and answers the client after the last one.</summary>
    public void Settle(GroupOutcome outcome, Effects effects)
    {
        Invariant.That(Left > 0);
        Left--;
        if (Left == 0) End(outcome, effects);
        else _soFar = With(outcome);
    }

    /// <summary>Answers the client with the combined outcome of all its messages.</summary>
    /// <param name="outcome">The outcome of the messages whose outcome has not been recorded yet.</param>
    public void End(GroupOutcome outcome, Effects effects)
    {
        Invariant.That(Outcome is null);
        Outcome = With(outcome);
        effects.Answer(Call, new SaidInGroup(Outcome.Value));
    }

    private GroupOutcome With(GroupOutcome next) => _soFar is null || _soFar == next ? next : GroupOutcome.Unknown;
}
