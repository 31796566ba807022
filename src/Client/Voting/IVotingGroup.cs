using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <inheritdoc cref="VotingGroup"/>
public interface IVotingGroup : IAsyncDisposable
{
    /// <inheritdoc cref="VotingGroup.Joined"/>
    VotersTold Joined { get; }

    /// <inheritdoc cref="VotingGroup.ProposeAsync"/>
    Task<VoteDecided> ProposeAsync(Proposal proposal, CancellationToken cancellation = default);

    /// <inheritdoc cref="VotingGroup.VoteAsync(VoteAsked, Vote, CancellationToken)"/>
    Task<bool> VoteAsync(VoteAsked asked, Vote vote, CancellationToken cancellation = default);

    /// <inheritdoc cref="VotingGroup.VoteAsync(Ballot, CancellationToken)"/>
    Task<bool> VoteAsync(Ballot ballot, CancellationToken cancellation = default);

    /// <inheritdoc cref="VotingGroup.ReadAsync"/>
    IAsyncEnumerable<ClientAnswer> ReadAsync(CancellationToken cancellation = default);
}
