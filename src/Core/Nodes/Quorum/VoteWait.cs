using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Bounds <see cref="QuorumDecided.IsPending"/> (paper 4.2.4). The wait begins when quorum ends, and further views do
/// not prolong it. No safety rests on the timeout, because the winner still fences this node.
/// </summary>
internal sealed class VoteWait
{
    private ViewId? _since;

    /// <param name="hadQuorum">By the last decision.</param>
    /// <param name="lacksOnlyVote">The witness alone can give that view quorum.</param>
    public bool Continues(ViewId view, bool hadQuorum, bool lacksOnlyVote, WitnessOptions? witness, Effects effects)
    {
        if (!lacksOnlyVote || witness is null)
        {
            _since = null;
        }
        else if (hadQuorum)
        {
            _since = view;
            effects.After(witness.Timeout, new VoteOverdue(view));
        }

        return _since is not null;
    }

    public void Take(Event happened, ViewId? view)
    {
        if (happened is VoteOverdue overdue && overdue.Since == _since) _since = null;
        if (happened is VoteMissed missed && missed.View == view) _since = null;
    }
}

internal sealed record VoteOverdue(ViewId Since) : Alarm;
