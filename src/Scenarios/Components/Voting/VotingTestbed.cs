using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>Declares the invariant, workloads and coverage probes for voting in groups of clients.</summary>
public static class VotingTestbed
{
    public static WorkloadKind Voters { get; } = new("voters");

    public static WorkloadKind Leases { get; } = new("leases");

    public static Promise Agreement { get; } = new(
        "S10",
        "vote-agreement",
        FailureKind.Safety,
        "a vote has one result, which follows from the votes cast",
        "Clients were told different results of a vote, or one that the votes do not give, or none. The number of a "
        + "proposal is its position in the log of the replicated state.",
        static truth => truth is IProgramTruth clientTruth ? new VoteAgreementChecker(clientTruth) : null)
    {
        Exemptions = [ClientOfDegradedNodeExemption.Definition, VotesInTransitionExemption.Definition],
        WhyUnknown = "this world plays no clients",
    };

    public static TestbedSlice Slice { get; } = new("voting")
    {
        Promises = [Agreement],
        Observes = [typeof(ProgramTalked)],
        Workloads = [Voters, Leases],
        // A probe counts the runs in which a client gets such an answer. A proposal with Admit > 0 admits a new voter.
        Probes =
        [
            ProgramTalked.Probe<VoteDecided>(
                "voting: admitted in several phases",
                decided => decided is { IsApproved: true, Phase: > 1, Proposal.Admit: > 0 }),
            ProgramTalked.Probe<ProgramRefused>(
                "voting: an applicant was rejected", refused => refused.Reason == RefusalReason.NotAdmitted),
            ProgramTalked.Probe<VoteDecided>(
                "voting: approved after several phases", decided => decided is { IsApproved: true, Phase: > 1 }),
            ProgramTalked.Probe<VoteDecided>(
                "voting: a voter was tardy", decided => decided.Votes.Any(vote => vote.Source == VoteSource.Tardy)),
            ProgramTalked.Probe<VoteDecided>(
                "voting: a voter was lost", decided => decided.Votes.Any(vote => vote.Source == VoteSource.Lost)),
        ],
    };
}
