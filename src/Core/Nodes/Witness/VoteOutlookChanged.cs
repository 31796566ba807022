using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Raised by <see cref="WitnessClient"/> when its prediction changes of whether the witness, although reachable, would
/// refuse this node's next claim. Used for forecasts.
/// </summary>
internal sealed record VoteOutlookChanged(bool IsRefused) : Event
{
    /// <summary>
    /// Whether a verdict shows that the next claim would be refused. A vote for a view later than our quorate one comes
    /// from another history, and outranks every claim.
    /// </summary>
    public static bool PredictsRefusal(VoteVerdict verdict, bool isQuorate) =>
        verdict.Outcome is VoteOutcome.Copy or VoteOutcome.OlderGeneration or VoteOutcome.Full
        || (verdict.Outcome == VoteOutcome.Noted && isQuorate && verdict.Newest.Packed > verdict.View.Packed);
}
