using System.Runtime.CompilerServices;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// A client's membership in a voting group (paper 4.3.4). The clients of a group vote on proposals, in one or more
/// phases, and share a short text, the "state value", which a proposal can change. Once the node has stopped or lost
/// quorum, all methods throw an <see cref="OutcomeUnknownException"/>. The client should then join again, which gives
/// it the group's current state value.
/// </summary>
public sealed class VotingGroup : IVotingGroup
{
    private readonly ServiceSession _session;

    private VotingGroup(ServiceSession session) => _session = session;

    /// <summary>The voters and the state value when this client joined, and its own id.</summary>
    public VotersTold Joined => (VotersTold)_session.JoinAnswer;

    /// <summary>
    /// Submits a proposal to the group, and waits for the result. A client that is a voter must keep reading meanwhile,
    /// because it is asked to vote too.
    /// </summary>
    /// <param name="proposal">Its texts have at most 256 bytes.</param>
    /// <param name="cancellation">Ends the wait, not the vote.</param>
    /// <exception cref="RequestRefusedException">
    /// Nothing was proposed. The reason is <see cref="RefusalReason.Busy"/> if another proposal is under way.
    /// </exception>
    public Task<VoteDecided> ProposeAsync(Proposal proposal, CancellationToken cancellation = default)
    {
        TextLimit.Check(proposal.Text, SessionLimits.Text, "the text of a proposal");
        TextLimit.Check(proposal.State, SessionLimits.Text, "a state value");
        return _session.CallAsync<VoteDecided>(new ProposeVote(ServiceSession.JoinCall, proposal), cancellation);
    }

    /// <summary>
    /// Votes in a phase. Returns false if the vote does not count, because it is late or a duplicate.
    /// </summary>
    public Task<bool> VoteAsync(VoteAsked asked, Vote vote, CancellationToken cancellation = default) =>
        VoteAsync(new Ballot(asked.Number, asked.Phase, vote), cancellation);

    /// <summary>
    /// Votes with a ballot, which can also carry a message for the others, a new state value or a new default vote.
    /// Returns false if the vote does not count.
    /// </summary>
    public async Task<bool> VoteAsync(Ballot ballot, CancellationToken cancellation = default)
    {
        TextLimit.Check(ballot.Message, SessionLimits.Text, "the message of a vote");
        TextLimit.Check(ballot.State, SessionLimits.Text, "a state value");
        try
        {
            var cast = new CastVote(ServiceSession.JoinCall, ballot);
            await _session.CallAsync<VoteTaken>(cast, cancellation).ConfigureAwait(false);
            return true;
        }
        catch (RequestRefusedException refused) when (refused.Reason == RefusalReason.NotAsked)
        {
            return false;
        }
    }

    /// <summary>
    /// Yields the events after <see cref="Joined"/>, in the same order for all clients: <see cref="VotersTold"/>,
    /// <see cref="VoteAsked"/> and <see cref="VoteDecided"/>.
    /// </summary>
    /// <exception cref="RequestRefusedException">The group has expelled this client.</exception>
    public async IAsyncEnumerable<ClientAnswer> ReadAsync(
        [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        while (true) yield return (ClientAnswer)await _session.ReadAnswerAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Leaves the group. In a vote that is under way the client counts with the default vote.</summary>
    public ValueTask DisposeAsync() => _session.DisposeAsync();

    internal static async Task<VotingGroup> JoinAsync(INodeLink link, JoinVoting join, CancellationToken cancellation)
    {
        TextLimit.Check(join.Group, SessionLimits.Name, "the name of a group");
        TextLimit.Check(join.Text, SessionLimits.Text, "the text of a voter");
        return new VotingGroup(await ServiceSession.OpenAsync(link, join, cancellation).ConfigureAwait(false));
    }
}
