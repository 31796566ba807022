using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>One mistake in each quorum rule, and one in the commit rule that they share.</summary>
internal static class QuorumMutants
{
    private static readonly string[] Safety = ["S1", "S3", "S6"];

    public static IReadOnlyList<SwarmMutant> All { get; } =
    [
        new("the-lowest-node-wins-every-tie", "auto-tie-breaker", "Nodes/Electorates/Electorate.cs",
            "nodes.Contains(TieBreaker),",
            "nodes.Contains(TieBreaker) || (nodes.Contains(Voters.Lowest) && ON),",
            "The half with the lowest voter wins, although another node breaks the tie by now.")
            { Breaks = Safety, Needs = Sets("quorum.auto-tie-breaker") },
        new("a-majority-of-all-nodes-always-wins", "last-man-standing", "Nodes/Membership/ViewQuorum.cs",
            "if (ruling.Outcome != QuorumOutcome.NeedsWitness)",
            "if (ruling.IsLost && InForce[0].Shrinks "
            + "&& 2 * MembersWithData.Count > _electorates.Configured.Count && ON) "
            + "return QuorumVerdict.FromResult(true, DecidingRule.Majority); "
            + "if (ruling.Outcome != QuorumOutcome.NeedsWitness)",
            "Returning nodes make a quorum without the last voters.")
            { Breaks = Safety, Needs = Sets("quorum.last-man-standing") },
        new("half-of-the-members-commit", "commit rule", "Groups/State/Log/CommitRule.cs",
            "Quorum.IsWriteQuorum(holders);",
            "Quorum.IsWriteQuorum(holders) || (2 * holders.Count >= view.Members.Count && ON);",
            "Half of the nodes can have quorum, so half of the members are taken for a write quorum.")
            { Breaks = ["S6"], Needs = run => Sets("quorum.device.host")(run) || Sets("quorum.disk.device")(run) },
        new("a-tied-zone-votes-for-both-sides", "zones", "Configuration/ZoneTree.cs",
            "zoneBalance += Weigh(zones, child, members, votesOf);",
            "zoneBalance += Weigh(zones, child, members, votesOf) is var weight && weight == 0 && ON ? 1 : weight;",
            "A zone that is split evenly counts for each half.") { Breaks = Safety, Needs = Sets("nodes.n1.zone") },
        new("an-arbiter-forgets-its-votes", "ffsplit", "Nodes/Witness/ArbiterHistory.cs",
            "if (verdict.Outcome == VoteOutcome.Granted)",
            "if (verdict.Outcome == VoteOutcome.Granted && (poll.Terms.PrefersLarger || !ON))",
            "The arbiter votes for the best half that it sees, whichever had the vote before.")
            { Breaks = Safety, Needs = Sets("quorum.device.algorithm", "ffsplit") },
        new("the-last-node-needs-no-history", "lms", "Nodes/Witness/VoteContest.cs",
            "var verdict = ledger.CheckClaim(report, witnessIdentity);",
            "var verdict = (terms.PrefersLarger && ON ? ledger with { Grants = [] } : ledger)"
            + ".CheckClaim(report, witnessIdentity);",
            "The last node that reaches the arbiter wins, although others have gone on without it.")
            { Breaks = Safety, Needs = Sets("quorum.device.algorithm", "lms") },
        new("a-claimant-reads-only-its-own-ledger", "quorum disk", "Nodes/Witness/QuorumDiskLink.cs",
            "register => register.Identity == identity)",
            "register => register.Identity == identity && (register.Accepted % NodeSet.Capacity == self.Index || !ON))",
            "The grants in the sectors of other nodes are ignored.")
            { Breaks = Safety, Needs = Sets("quorum.disk.device") },
    ];

    private static Func<Scenario, bool> Sets(string path, string? value = null) => run =>
        SettingList.Of(run.Cluster).All.Any(each => each.Path == path && (value is null || each.Value == value));
}
