using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A client's pending request to send one or more messages. Its outcome is unknown unless all its messages have the
/// same outcome.
/// </summary>
internal sealed class PendingSend(ClientCall call, int messages, bool needsQuorum = false)
{
    // The outcome of its messages that are in the common order.
    private GroupOutcome? _soFar;

    public ClientCall Call { get; set; } = call;

    /// <summary>Null until it is answered.</summary>
    public GroupOutcome? Outcome { get; private set; }

    public bool NeedsQuorum { get; set; } = needsQuorum;

    /// <summary>How many of its messages are not in the common order yet.</summary>
    public int Left { get; private set; } = messages;

    /// <summary>Records the outcome of the request's next message, and answers the client after the last one.</summary>
    public void Settle(GroupOutcome outcome, Effects effects)
    {
        Invariant.That(Left > 0);
        Left--;
        if (Left == 0) End(outcome, effects);
        else _soFar = With(outcome);
    }

    /// <param name="outcome">The outcome of the messages that have not been settled yet.</param>
    public void End(GroupOutcome outcome, Effects effects)
    {
        Invariant.That(Outcome is null);
        Outcome = With(outcome);
        effects.Answer(Call, new SaidInGroup(Outcome.Value));
    }

    private GroupOutcome With(GroupOutcome next) => _soFar is null || _soFar == next ? next : GroupOutcome.Unknown;
}
