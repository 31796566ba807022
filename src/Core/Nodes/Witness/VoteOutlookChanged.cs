using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>For the forecast: whether a witness that answers would refuse the next claim of this node.</summary>
internal sealed record VoteOutlookChanged(bool IsRefused) : Event
{
    /// <summary>A vote for a later view than a quorate one is from another history, and outranks each claim.</summary>
    public static bool Refuses(VoteVerdict verdict, bool isQuorate) =>
        verdict.Outcome is VoteOutcome.Copy or VoteOutcome.OlderGeneration or VoteOutcome.Full
        || (verdict.Outcome == VoteOutcome.Noted && isQuorate && verdict.Newest.Packed > verdict.View.Packed);
}
