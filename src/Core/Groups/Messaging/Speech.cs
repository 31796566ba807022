using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>A request to say something. Its outcome is unknown unless all its messages have the same.</summary>
internal sealed class Speech(ClientCall call, int messages, bool needsQuorum = false)
{
    // The outcome of its messages that are in the common order.
    private GroupOutcome? _soFar;

    public ClientCall Call { get; set; } = call;

    /// <summary>Null until it is answered.</summary>
    public GroupOutcome? Outcome { get; private set; }

    public bool NeedsQuorum { get; set; } = needsQuorum;

    /// <summary>How many of its messages are not in the common order yet.</summary>
    public int Left { get; private set; } = messages;

    /// <summary>Its next message has reached its place.</summary>
    public void Settle(GroupOutcome outcome, Effects effects)
    {
        Invariant.That(Left > 0);
        if (--Left == 0) End(outcome, effects);
        else _soFar = With(outcome);
    }

    /// <param name="outcome">That of the messages that were not settled before.</param>
    public void End(GroupOutcome outcome, Effects effects)
    {
        Invariant.That(Outcome is null);
        Outcome = With(outcome);
        effects.Answer(Call, new SaidInGroup(Outcome.Value));
    }

    private GroupOutcome With(GroupOutcome next) => _soFar is null || _soFar == next ? next : GroupOutcome.Unknown;
}
