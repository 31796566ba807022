using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Voting (paper 4.3.4): the programs of a group decide on proposals together. This component checks the requests. The
/// replicated state carries them out by the rules of <see cref="VotingProtocol"/>.
/// </summary>
public sealed class GroupVoting : IComponent
{
    private const string Prefix = "votes/";

    public static StateProcedure Procedure { get; } =
        new SessionProcedure<VotingHead, VoterEntry>(Prefix, (state, key) => new VotingProtocol(state, key));

    public static ComponentKind Kind { get; } = new("voting", "replicated", 24)
    {
        Create = _ => new GroupVoting(),
        Messages =
        [
            JoinVoting.Wire, ProposeVote.Wire, CastVote.Wire, VotersTold.Wire, VoteAsked.Wire, VoteTaken.Wire,
            VoteDecided.Wire,
        ],
        Raises = [typeof(SessionRequest)],
        Commands = [typeof(JoinVoting), typeof(ProposeVote), typeof(CastVote)],
    };

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ClientRequest request when Objection(request) is { } why:
                effects.Answer(request.Call, new ProgramRefused(RefusalReason.Invalid, why));
                break;
            case JoinVoting join:
                var voter = new VoterEntry(join.Text, join.Weight);
                effects.Raise(new SessionRequest(join.Call, Prefix + join.Group, null, voter.Pack()));
                break;
            case ProposeVote(var member, var proposal) propose:
                effects.Raise(new SessionRequest(propose.Call, Prefix, member, new VoterAct(proposal, null).Pack()));
                break;
            case CastVote(var member, var ballot) cast:
                effects.Raise(new SessionRequest(cast.Call, Prefix, member, new VoterAct(null, ballot).Pack()));
                break;
        }
    }

    private static string? Objection(ClientRequest request) => request switch
    {
        JoinVoting { Weight: < 0 or > JoinVoting.MaxWeight } => "a weight is from zero to a million",
        JoinVoting join => SessionLimits.ObjectionToName(join.Group),
        ProposeVote { Proposal.Limit: { } limit } when limit <= TimeSpan.Zero || limit > SessionLimits.Timeout =>
            "the limit of a phase is above zero, and at most one day",
        ProposeVote { Proposal: { Needed: < 0 } or { Quorum: < 0 } } => "a weight is not negative",
        ProposeVote { Proposal: { Needed: > 0, NeedsMajority: true } } =>
            "a proposal needs a weight or a majority, not both",
        _ => null,
    };
}
