using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Voting (paper 4.3.4): the clients of a group decide on proposals together. This component checks the requests. The
/// replicated state carries them out by the rules of <see cref="VotingProtocol"/>.
/// </summary>
/// <remarks>
/// This folder implements voting among clients. <c>GroupVoting</c> is the component, and <c>VotingProtocol</c> runs
/// inside the replicated state, with <c>VotingQuorum</c> and <c>Admission</c> as the rules of a group.
/// <c>LeaseTerms</c> has the client's rules for an election with a lease.
/// <para>
/// A client's join opens a session in the replicated state, which the number of the join call identifies. Its later
/// proposals and ballots are actions (<c>VoterAct</c>) in that session. This component passes each on to the
/// replicated state by raising a <c>SessionRequest</c>.
/// </para>
/// <para>
/// Two kinds of counting are separate. A client joins with a <i>weight</i>, which counts when proposals are tallied. A
/// group may also have a quorum rule, which counts the <i>votes</i> that the cluster file gives each node. The
/// replicated state must not read the configuration, so each join and proposal carries the nodes and their votes.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class GroupVoting(ClusterConfiguration configuration) : IComponent
{
    /// <summary>The prefix of the voting groups' keys in the replicated state.</summary>
    internal const string Prefix = "votes/";

    private const string InvalidTimeLimitMessage = "the limit of a phase is above zero, and at most one day";

    /// <summary>The procedure that applies voting requests inside the replicated state.</summary>
    public static StateProcedure Procedure { get; } =
        new SessionProcedure<VotingHead, VoterEntry>(
            Prefix, (state, key) => new VotingProtocol(state, key), IsValidCall);

    public static ComponentKind Kind { get; } = new("voting", "replicated", Family: 24)
    {
        Create = node => new GroupVoting(node.Configuration),
        Messages =
        [
            JoinVoting.Wire, ProposeVote.Wire, CastVote.Wire, VotersTold.Wire, VoteAsked.Wire, VoteTaken.Wire,
            VoteDecided.Wire,
        ],
        Hears = [typeof(VotesChanged)],
        Raises = [typeof(SessionRequest)],
        Commands = [typeof(JoinVoting), typeof(ProposeVote), typeof(CastVote)],
    };

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ClientRequest request when FindValidationError(request) is { } reason:
                effects.Answer(request.Call, new ProgramRefused(RefusalReason.Invalid, reason));
                break;
            case VotesChanged changed:
                configuration = changed.Configuration;
                break;
            case JoinVoting join:
                OnJoin(join, effects);
                break;
            case ProposeVote propose:
                OnPropose(propose, effects);
                break;
            case CastVote(var joinCallNumber, var ballot) cast:
                effects.Raise(new SessionRequest(
                    cast.Call, Prefix, joinCallNumber, new VoterAct(Proposal: null, ballot, Votes: []).Pack()));
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private void OnPropose(ProposeVote propose, Effects effects)
    {
        var (joinCallNumber, proposal) = propose;
        var action = new VoterAct(proposal, Ballot: null, GetNodeVotesIfUnequal(), configuration.MemberNodes);
        effects.Raise(new SessionRequest(propose.Call, Prefix, joinCallNumber, action.Pack()));
    }

    private void OnJoin(JoinVoting join, Effects effects)
    {
        // A voting group's quorum rule has the same form as a process group's. So build a request to join a process
        // group, only in order to validate the rule and resolve its nodes.
        var groupRequest = new JoinGroup(
            join.Group,
            Text: "",
            IsMember: true,
            new GroupRules(IsClosed: false, AsksMembers: false, join.Quorum),
            KeepsState: false,
            join.Voters,
            join.Sets);
        if (GroupRequestValidator.ResolveJoin(groupRequest, configuration) is not { Rules: var rules })
        {
            const string reason = "a quorum rule names members of the cluster, and any two of its sets share a node";
            effects.Answer(join.Call, new ProgramRefused(RefusalReason.Invalid, reason));
            return;
        }

        // The quorum rule is null if the cluster's quorum is enough.
        var quorum = VotingQuorum.FromRules(rules, configuration)?.WithClusterVotes(
            configuration.MemberNodes, GetNodeVotesIfUnequal());

        // A client without weight only observes the votes, so the group's rule for admitting voters does not apply.
        var admission = join.Weight > 0 ? join.Admission : null;
        var voter = new VoterEntry(join.Text, join.Weight, Quorum: quorum, Admission: admission).Pack();
        Invariant.That(voter.Bytes.Length < StateLimits.Data);
        effects.Raise(new SessionRequest(join.Call, Prefix + join.Group, Session: null, voter));
    }

    /// <summary>Returns the quorum votes of each configured member node; an empty list if they are all equal.</summary>
    private List<int> GetNodeVotesIfUnequal()
    {
        var votes = configuration.MemberNodes.Select(node => configuration.Nodes[node.Index].Votes).ToList();
        Invariant.That(votes.Count is > 0 and <= NodeSet.Capacity);
        if (votes.All(voteCount => voteCount == votes[0])) votes.Clear();
        return votes;
    }

    private static bool IsValidTimeLimit(TimeSpan limit) => limit > TimeSpan.Zero && limit <= SessionLimits.Timeout;

    /// <summary>Returns why a request is invalid; null if it is valid.</summary>
    private static string? FindValidationError(ClientRequest request) => request switch
    {
        JoinVoting { Weight: < 0 or > JoinVoting.MaxWeight } => "a weight is from zero to a million",
        JoinVoting { Admission.Limit: var limit } when !IsValidTimeLimit(limit) => InvalidTimeLimitMessage,
        JoinVoting join => SessionLimits.ObjectionToName(join.Group),
        ProposeVote { Proposal.Limit: { } limit } when !IsValidTimeLimit(limit) => InvalidTimeLimitMessage,
        ProposeVote { Proposal.Admit: > 0 } => "only the group proposes to admit a client, when that joins",
        ProposeVote { Proposal: { Needed: < 0 } or { Quorum: < 0 } } => "a weight is not negative",
        ProposeVote { Proposal: { Needed: > 0, NeedsMajority: true } } =>
            "a proposal needs a weight or a majority, not both",
        _ => null,
    };

    /// <summary>
    /// Validates a call in the log, so that what another node sends for a client passes the same checks as a local
    /// request.
    /// </summary>
    private static bool IsValidCall(SessionCall call) => call.Step == SessionStep.Open
        ? call.Data.DecodesAs<VoterEntry>(IsValidJoin)
        : call.Data.DecodesAs<VoterAct>(IsValidAction);

    private static bool IsValidJoin(VoterEntry voter)
    {
        // A joining client has no part in a vote yet.
        if (voter is not { Vote: null, Message: "", IsTardy: false }) return false;

        // Rebuild the client's request in order to validate it. The prefix merely stands in for the group's name.
        var request = new JoinVoting(Prefix, Text: "", voter.Weight, Admission: voter.Admission);
        if (FindValidationError(request) is not null) return false;
        if (voter.Quorum is not { } quorum) return true;

        // quorum.Last holds the nodes that last had quorum. Only the group records it, so a join must leave it empty.
        if (!quorum.Last.IsEmpty || !AreValidNodeVotes(quorum.Voters, quorum.Votes)) return false;

        // Only the majority rule uses unequal votes.
        return quorum.Votes.Count == 0 || quorum.Rule == GroupQuorumRule.Majority;
    }

    /// <summary>Validates a proposal or ballot in the log. The client's proposal request is rebuilt for that.</summary>
    private static bool IsValidAction(VoterAct action) => AreValidNodeVotes(action.Nodes, action.Votes)
        && (action.Proposal is null || FindValidationError(new ProposeVote(Member: 0, action.Proposal)) is null);

    /// <summary>Whether the list is empty (equal votes), or has a count of zero or more for each node.</summary>
    private static bool AreValidNodeVotes(NodeSet nodes, IReadOnlyList<int> votes) =>
        votes.Count == 0 || (votes.Count == nodes.Count && votes.All(voteCount => voteCount >= 0));
}
