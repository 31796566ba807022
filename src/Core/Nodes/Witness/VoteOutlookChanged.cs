using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Raised by <see cref="WitnessClient"/> when it changes its prediction of whether the witness would refuse this node's
/// next request for its vote. Forecasts use it, because a witness may be reachable and still give no vote.
/// </summary>
internal sealed record VoteOutlookChanged(bool IsRefused) : Event
{
    /// <summary>Whether the witness's last answer shows that it would refuse the next request for its vote.</summary>
    public static bool PredictsRefusal(VoteVerdict verdict, bool isQuorate)
    {
        // These refusals last: the witness takes this cluster for a clone of another (Copy), a recovery has superseded
        // this generation, or the witness has no room for another cluster.
        if (verdict.Outcome is VoteOutcome.Copy or VoteOutcome.OlderGeneration or VoteOutcome.Full) return true;

        // Noted means that this node only reported its view, and did not ask for the vote. If that view has quorum, a
        // vote for a later view must have gone to another history of the cluster. The witness then refuses every
        // request for an earlier view, such as this node's.
        var wasVoteNotRequested = verdict.Outcome == VoteOutcome.Noted;
        var hasVotedForLaterView = verdict.Newest.Packed > verdict.View.Packed;
        return wasVoteNotRequested && isQuorate && hasVotedForLaterView;
    }
}
