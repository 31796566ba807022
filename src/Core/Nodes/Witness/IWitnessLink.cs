using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>How a node reaches one kind of witness.</summary>
internal interface IWitnessLink
{
    /// <summary>As a sentence names it.</summary>
    string Name { get; }

    /// <summary>Of the store that the cluster could enrol now; zero if that is not known.</summary>
    ulong Identity { get; }

    /// <summary>Whether it answers well enough to vote.</summary>
    bool IsReached { get; }

    /// <summary>It can vote, but a part of it does not answer.</summary>
    bool IsDegraded { get; }

    IEnumerable<Finding> Findings { get; }

    /// <summary>Whether it could vote as that enrolled store now.</summary>
    bool Serves(ulong identity);

    void Poll(Instant now, VotePoll poll, Effects effects);

    /// <summary>Null if the reply decides nothing.</summary>
    VoteVerdict? OnReply(Instant now, Reply reply, Effects effects);
}
