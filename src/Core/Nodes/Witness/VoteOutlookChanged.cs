using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Raised by <see cref="WitnessClient"/> when its prediction changes of whether the witness, although reachable, would
/// refuse this node's next claim. Used for forecasts.
/// </summary>
internal sealed record VoteOutlookChanged(bool IsRefused) : Event
{
    /// <summary>Whether a verdict shows that the next claim (request for the vote) would be refused.</summary>
    public static bool PredictsRefusal(VoteVerdict verdict, bool isQuorate)
    {
        // The witness refuses a clone (Copy), a generation that a recovery has superseded, and a cluster for which it
        // has no room.
        if (verdict.Outcome is VoteOutcome.Copy or VoteOutcome.OlderGeneration or VoteOutcome.Full) return true;

        // A vote for a later view than this node's quorate one must have gone to another history of the cluster, and
        // the witness refuses every claim for an earlier view.
        var wasNothingClaimed = verdict.Outcome == VoteOutcome.Noted;
        var hasVotedForLaterView = verdict.Newest.Packed > verdict.View.Packed;
        return wasNothingClaimed && isQuorate && hasVotedForLaterView;
    }
}
