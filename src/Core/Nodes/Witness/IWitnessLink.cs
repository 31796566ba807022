using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The connection through which <see cref="WitnessClient"/> polls one kind of witness: an arbiter or quorum disks.
/// </summary>
internal interface IWitnessLink
{
    /// <summary>The name of the witness, as used in a sentence.</summary>
    string Name { get; }

    /// <summary>The identity of the store that the cluster could enrol now; zero if unknown.</summary>
    ulong Identity { get; }

    /// <summary>Whether the witness answers well enough to vote.</summary>
    bool IsReached { get; }

    /// <summary>Whether the witness can vote although a part of it does not answer.</summary>
    bool IsDegraded { get; }

    /// <summary>The current warnings about the witness, for the node's status.</summary>
    IEnumerable<Finding> Findings { get; }

    /// <summary>Whether the witness could now vote as the given enrolled store.</summary>
    bool CanVoteAs(ulong identity);

    /// <summary>Sends this node's report, with its claim if it has one. Replies go to <see cref="OnReply"/>.</summary>
    void Poll(Instant now, VotePoll poll, Effects effects);

    /// <summary>Handles a reply to a poll. Returns the verdict, or null if the reply decides nothing.</summary>
    VoteVerdict? OnReply(Instant now, Reply reply, Effects effects);
}
