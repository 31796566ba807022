namespace Ocf.Tests;

/// <summary>
/// The scenario of each mutant that its swarm shows too rarely for a search in every build. All that meet
/// <c>everything.yaml</c> have one, because few of its seeds have the features that a mutant needs.
/// </summary>
internal static class DirectedScenarios
{
    public static IReadOnlyList<DirectedScenario> All { get; } =
        [.. Mistakes, .. Fixes, .. Rules, .. Identity, .. Constraints];

    private static DirectedScenario[] Mistakes =>
    [
        new("another-life-of-a-member-may-accept", "S4",
            "tests/Sim.Tests/Museum/Directed/an-answer-of-another-life-counts.yaml"),
        Own("wait-for-all-is-not-passed-on", "S3"),
        Own("half-of-the-votes-is-enough", Trial.Assertion),
        Own("messages-do-not-wait-for-the-disk", "S6"),
        Own("an-earlier-fencing-counts-for-every-life", "S2"),
        new("a-failed-start-leaves-nothing-behind", "S2",
            "scenarios/resources/a-partly-failed-start-is-stopped-first.yaml"),
        new("orders-of-an-earlier-view-are-obeyed", Trial.Assertion,
            "tests/Sim.Tests/Museum/Directed/orders-of-any-node-are-obeyed.yaml"),
        new("an-earlier-report-ends-an-action", "S2",
            "scenarios/resources/an-answer-to-an-earlier-order-is-ignored.yaml"),
    ];

    private static DirectedScenario[] Fixes =>
    [
        Own("a-retry-is-not-recognised", "S13", file: "a-forgotten-change-is-applied-again"),
        Own("a-forgotten-change-is-applied-again", "S13"),
        Own("a-client-in-doubt-retries-in-a-new-session", "S13", file: "a-forgotten-change-is-applied-again"),
        Own("outdated-state-demotes-a-primary", "L5"),
        Own("outdated-state-promotes-an-old-copy", "S14"),
        new("outdated-state-starts-a-resource", "S15",
            "scenarios/resources/a-node-that-missed-a-revocation-starts-nothing.yaml"),
        new("only-the-first-view-waits-for-state", "S15",
            "scenarios/resources/a-coordinator-from-a-minority-obeys-a-missed-revocation.yaml"),
        new("overdue-state-counts-as-current", "S15",
            "scenarios/resources/a-survivor-that-is-behind-trusts-no-attribute.yaml"),
        new("joiners-are-not-awaited", "S15", "scenarios/resources/an-attribute-of-the-last-boot-starts-nothing.yaml"),
        Own("a-missed-attribute-is-dampened", "S15"),
        Own("an-outdated-copy-confirms-an-attribute", "L3"),
        new("an-old-score-overrules-the-data-status", "S14",
            "scenarios/resources/a-standby-that-was-cut-off-is-not-promoted-by-its-old-score.yaml"),
        new("a-stopped-follower-moves-the-primary", "L5",
            "scenarios/resources/a-stopped-follower-does-not-move-a-primary-that-returns.yaml"),
        new("a-waiting-promotion-outlives-its-view", "S3",
            "scenarios/quorum/a-promotion-behind-a-slow-monitor-ends-with-its-view.yaml"),
        Own("an-absent-founder-holds-the-level-back", "L1"),
        Own("a-group-forgets-its-first-primary", "S3b"),
        Own("a-restart-for-unfencing-is-not-awaited", "L6"),
        Own("a-storage-fenced-node-keeps-its-locks", "S7"),
        Own("an-unfenced-node-keeps-its-locks", "S7"),
        Own("a-revocation-waits-for-the-disk", "S7"),
        Own("a-candidate-outlasts-its-lease", "S7"),
        Own("an-election-waits-for-fencing-that-is-off", "L3"),
    ];

    private static DirectedScenario[] Rules =>
    [
        new("the-lowest-node-wins-every-tie", "S3",
            "scenarios/quorum/the-tie-breaker-moves-with-the-last-quorate-view.yaml"),
        new("a-majority-of-all-nodes-always-wins", "S3",
            "scenarios/quorum/the-last-man-stands-and-a-stale-majority-waits.yaml"),
        Own("half-of-the-members-commit", "S6"),
        Own("a-tied-zone-votes-for-both-sides", "S3"),
        new("an-arbiter-forgets-its-votes", "S3",
            "scenarios/quorum/the-arbiter-remembers-who-has-the-newest-state.yaml"),
        Own("the-last-node-needs-no-history", "S3"),
        new("a-claimant-reads-only-its-own-ledger", "S3",
            "scenarios/quorum/an-unplugged-node-loses-the-quorum-disk.yaml"),
        Own("the-clusters-quorum-is-each-zones", "S3"),
        new("a-zone-follows-no-quorum-policy", "L2",
            "scenarios/quorum/each-site-keeps-its-own-resources-without-the-clusters-quorum.yaml"),
        new("a-new-scope-is-trusted-at-once", "S2",
            "scenarios/quorum/a-new-scope-waits-for-the-site-that-ran-the-resource.yaml"),
    ];

    private static DirectedScenario[] Identity =>
    [
        new("an-unarmed-watchdog-confirms", "S2",
            "scenarios/fencing/a-watchdog-that-was-added-while-a-node-is-lost-confirms-nothing.yaml"),
        new("a-shortened-timeout-is-believed", "S2",
            "scenarios/fencing/a-node-that-missed-a-shorter-timeout-gets-the-longer-one.yaml"),
        new("any-other-file-voids-a-watchdog", "L1",
            "scenarios/fencing/a-node-that-missed-another-change-is-reset-by-its-pill.yaml"),
        new("a-restarted-daemon-feeds-its-watchdog", "S2",
            "scenarios/fencing/a-daemon-that-keeps-restarting-does-not-outlive-its-pill.yaml"),
        new("a-restart-forgets-who-was-seen", "S2",
            "scenarios/fencing/a-lost-node-stays-seen-when-the-other-daemons-restart.yaml"),
        new("a-promotion-runs-beside-a-stop", "S2",
            "scenarios/resources/a-promotion-waits-for-the-fencing-after-a-failed-stop.yaml"),
        new("a-low-incarnation-is-ignored", "L2",
            "scenarios/membership/a-reinstalled-node-with-a-late-clock-joins.yaml"),
        new("a-low-incarnation-is-admitted", Trial.Assertion,
            "scenarios/membership/a-reinstalled-node-with-a-late-clock-joins.yaml"),
        new("recoveries-are-ordered-by-number", "S6",
            "scenarios/recovery/a-node-of-an-earlier-recovery-stands-down-after-a-later-one.yaml"),
        new("a-given-up-revision-returns", "the-live-side-stays",
            "scenarios/recovery/a-wiped-node-brings-no-configuration-of-its-former-history.yaml"),
        new("empty-stores-found-a-cluster", "S3", "scenarios/recovery/a-rebuilt-site-founds-no-second-cluster.yaml"),
        Own("a-foreign-history-merges", "S3"),
        new("a-new-disk-votes-at-once", "S15", "scenarios/state/a-disable-outlasts-one-new-disk-of-three.yaml"),
        Own("a-rolled-back-store-votes", "S6"),
        Own("a-rolled-back-store-keeps-its-primaries", "S3b"),
        new("a-survivor-that-is-behind-starts", "S15",
            "scenarios/state/the-survivor-of-a-pair-obeys-a-disable-that-it-has-missed.yaml"),
        new("a-restored-copy-takes-the-arbiter", "L1",
            "scenarios/quorum/a-restore-drill-leaves-the-arbiter-to-production.yaml"),
        new("a-clone-gets-the-arbiters-vote", "L1",
            "scenarios/quorum/a-clone-of-a-node-gets-no-vote-of-the-arbiter.yaml"),
        Own("a-copy-writes-to-the-quorum-disk", "L1"),
        new("a-copy-shares-the-ticket", "S16", "scenarios/tickets/a-clone-of-a-site-does-not-share-its-ticket.yaml"),
        new("a-reinstalled-cluster-meets-its-old-votes", "L1",
            "scenarios/quorum/a-reinstalled-pair-is-enrolled-again-by-its-old-arbiter.yaml"),
        new("a-former-witness-is-not-asked", "L1",
            "scenarios/quorum/a-majority-survives-a-restart-during-a-change-of-witness.yaml"),
        new("all-quorum-disks-must-enrol", "L1",
            "scenarios/quorum/two-of-three-quorum-disks-are-enough-at-the-first-start.yaml"),
    ];

    private static DirectedScenario[] Constraints =>
    [
        new("orders-are-dropped", "S17",
            "scenarios/constraints/a-failed-primary-stops-after-its-file-system.yaml"),
        new("a-node-alone-ignores-orders", "S17",
            "scenarios/constraints/a-node-without-quorum-stops-resources-in-their-order.yaml"),
        new("a-node-alone-notifies-no-agent", "S17",
            "scenarios/constraints/a-node-without-quorum-demotes-after-the-unmount.yaml"),
        new("a-failed-primary-loses-its-role", "S17",
            "scenarios/constraints/a-failed-primary-stops-after-its-file-system.yaml"),
        new("replicas-stop-first", "S17",
            "scenarios/constraints/replicas-outlast-the-users-of-the-primary-at-a-disable.yaml"),
        new("a-start-takes-capacity-in-use", "S17",
            "scenarios/constraints/a-start-waits-for-the-stop-that-frees-its-capacity.yaml"),
        new("a-promotion-meets-its-rival", "S17",
            "scenarios/constraints/a-promotion-waits-for-the-stop-of-its-rival.yaml"),
        new("a-wrong-role-is-no-failure", "L5",
            "scenarios/constraints/a-replica-that-promoted-itself-does-not-displace-the-primary.yaml"),
        new("a-rename-restarts", "L2",
            "scenarios/constraints/a-renamed-group-is-adopted.yaml"),
        new("a-rename-drops-commands", "L3",
            "scenarios/constraints/a-disabled-group-stays-stopped-when-it-is-renamed.yaml"),
        Own("a-replaced-resource-stops-under-its-user", "S17"),
        new("what-is-managed-again-is-not-probed", "S2",
            "scenarios/constraints/a-service-that-was-moved-by-hand-runs-once.yaml"),
        new("the-coordinator-does-not-await-the-probes", "S2",
            "scenarios/constraints/a-service-that-was-moved-by-hand-runs-once.yaml"),
    ];

    private static DirectedScenario Own(string id, string breaks, string? file = null) =>
        new(id, breaks, $"tests/Mutation.Tests/Swarm/Directed/{file ?? id}.yaml");
}
