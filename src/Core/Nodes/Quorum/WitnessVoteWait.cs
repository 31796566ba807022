using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tracks the wait of a partition that has just lost quorum, and would regain it with the witness's vote (paper 4.2.4).
/// During the wait, <see cref="QuorumDecided.IsPending"/> is true. The wait has a timeout, which further views do not
/// extend. Safety does not depend on that timeout: if another partition gets the vote, it still fences this node.
/// </summary>
internal sealed class WitnessVoteWait
{
    // The view in which the wait began; null while there is no wait.
    private ViewId? _startedInView;

    /// <summary>Starts or ends the wait as needed, and returns whether it is in progress.</summary>
    /// <param name="hadQuorum">True if the previous decision was quorate.</param>
    /// <param name="lacksOnlyVote">True if the view lacks only the witness's vote for quorum.</param>
    public bool Update(ViewId view, bool hadQuorum, bool lacksOnlyVote, ClusterConfiguration? cluster, Effects effects)
    {
        if (!lacksOnlyVote || cluster?.Quorum.Witness is not { } witness)
        {
            _startedInView = null;
        }
        else if (hadQuorum)
        {
            // Quorum has just ended. In later views hadQuorum is false, so they leave the running wait as it is.
            _startedInView = view;
            effects.After(witness.GetVoteWait(cluster.Timing), new VoteOverdue(view));
        }

        return _startedInView is not null;
    }

    /// <summary>Ends the wait if it has timed out, or if the current view has failed to get the vote.</summary>
    public void Handle(Event @event, ViewId? currentView)
    {
        if (@event is VoteOverdue overdue && overdue.Since == _startedInView) _startedInView = null;
        if (@event is VoteMissed missed && missed.View == currentView) _startedInView = null;
    }
}

/// <summary>The timer that ends the wait for the witness's vote that began in the given view.</summary>
internal sealed record VoteOverdue(ViewId Since) : Alarm;
