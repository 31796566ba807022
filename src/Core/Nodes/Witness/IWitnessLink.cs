using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The connection through which <see cref="WitnessClient"/> polls one kind of witness: an arbiter or quorum disks.
/// </summary>
internal interface IWitnessLink
{
    /// <summary>The name of the witness, as used in a sentence.</summary>
    string Name { get; }

    /// <summary>
    /// The number that identifies the witness's current store (its stored data); zero if unknown. The cluster enrols a
    /// witness under this number.
    /// </summary>
    ulong Identity { get; }

    /// <summary>Whether the witness answers well enough to vote.</summary>
    bool IsReached { get; }

    /// <summary>Whether the witness can vote although a part of it does not answer.</summary>
    bool IsDegraded { get; }

    /// <summary>The current warnings about the witness, for the node's status.</summary>
    IEnumerable<Finding> Findings { get; }

    /// <summary>Whether the witness could vote now, if it was enrolled with the given <see cref="Identity"/>.</summary>
    bool CanVoteAs(ulong identity);

    /// <summary>
    /// Sends this node's periodic report to the witness. The report may include a request for the witness's vote.
    /// Replies go to <see cref="OnReply"/>.
    /// </summary>
    void Poll(Instant now, VotePoll poll, Effects effects);

    /// <summary>Handles a reply to a poll. Returns the verdict, or null if the reply decides nothing.</summary>
    VoteVerdict? OnReply(Instant now, Reply reply, Effects effects);
}
