using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Faults that Ocf once had. Each mutant takes out a fix, or a part of one.</summary>
internal static class RevertedFixes
{
    private const string Sessions = "Groups/State/Machine/ClientSessions.cs";
    private const string Wait = "Resources/Manager/Observing/StateCurrencyTracker.cs";
    private const string Wishes = "Resources/Planning/Input/DynamicScoreBuilder.cs";
    private const string Lease = "Nodes/Leases/ClientLease.cs";

    public static IReadOnlyList<SwarmMutant> All { get; } =
        [.. Retries, .. CurrentState, .. Promotions, .. Founding, .. Holders];

    private static SwarmMutant[] Retries =>
    [
        new("a-retry-is-not-recognised", "retries", Sessions,
            "if (change.Sequence > last.Change.Sequence)",
            "if (change.Sequence > last.Change.Sequence || ON)",
            "The state machine applies each attempt of a change.") { Breaks = ["S13"], Needs = HasRetries },
        new("a-forgotten-change-is-applied-again", "retries", Sessions,
            "change.Opened < _horizon",
            "(change.Opened < _horizon && !ON)",
            "A retry counts as new once other changes have pushed its result out.")
            { Breaks = ["S13"], Needs = HasRetries },
        new("a-client-in-doubt-retries-in-a-new-session", "retries", "Groups/State/ChangeRetry.cs",
            "switch (answer?.Outcome)",
            "if (answer?.Outcome == StateOutcome.SessionExpired && IsInDoubt && ON) IsInDoubt = false;"
            + "switch (answer?.Outcome)",
            "The client repeats a change instead of reporting an unknown outcome.")
            { Breaks = ["S13"], Needs = HasRetries },
    ];

    private static SwarmMutant[] CurrentState =>
    [
        NeverWaits("outdated-state-demotes-a-primary", "promotion scores") with { Breaks = ["L5"], Needs = HasRoles },
        NeverWaits("outdated-state-promotes-an-old-copy", "data status") with { Breaks = ["S14"], Needs = HasDatabase },
        NeverWaits("outdated-state-starts-a-resource", "tickets") with { Breaks = ["S15"], Needs = HasTickets },
        new("only-the-first-view-waits-for-state", "manager", Wait,
            "if (_lastCurrentNotice?.View != view.Id)",
            "if (_lastCurrentNotice?.View != view.Id && wasCurrent && ON) return StateFreshness.Current;"
            + "if (_lastCurrentNotice?.View != view.Id)",
            "A copy of the state that was current once counts as current in each later view.")
            { Breaks = ["S14", "S15", "L5"], Needs = HasTickets },
        new("overdue-state-counts-as-current", "manager", Wait,
            "return _isBehind ?",
            "return ON ? StateFreshness.Current : _isBehind ?",
            "While the log has no leader, the coordinator plans from its own copy.")
            { Breaks = ["S14", "S15", "L5"], Needs = run => run.Cluster.Quorum.TwoNode && ReadsState(run) },
        new("joiners-are-not-awaited", "manager", Wait,
            ".StalePolicy.ReadsAttributes",
            ".StalePolicy.ReadsAttributes && !ON",
            "The coordinator plans before a joining member has committed what it wrote while away.")
            { Breaks = ["S15"], Needs = HasBanningRules },
        new("a-missed-attribute-is-dampened", "attributes", "Groups/Attributes/NodeAttributes.cs",
            "=> _isCatchingUp ? null",
            "=> _isCatchingUp && !((name.Name == RoutersAttribute || _pendingChanges.Count > 0) && ON) ? null",
            "A change that the node has missed is held back, and its copy counts as current.")
            { Breaks = ["S15"], Needs = HasBanningRules },
        new("an-outdated-copy-confirms-an-attribute", "attributes", "Groups/Attributes/NodeAttributes.cs",
            "&& isCopyReliable &&",
            "&& (isCopyReliable || (Find(request.Name) == request.Value && ON)) &&",
            "A write is dropped because an outdated copy of the state has its value.")
            { Breaks = ["L3"], Needs = ReadsState },
    ];

    private static SwarmMutant[] Promotions =>
    [
        new("an-old-score-overrules-the-data-status", "manager", "Resources/Manager/Observing/PromotionScores.cs",
            "isOutdated ?",
            "isOutdated && !ON ?",
            "A standby that was away keeps its promotion score.") { Breaks = ["S14"], Needs = HasDatabase },
        new("a-stopped-follower-moves-the-primary", "manager", Wishes,
            "primaryNodes |= situation.HomesOf(primary);",
            "if (!situation.HomesOf(primary).IsEmpty && !ON) primaryNodes |= situation.HomesOf(primary);",
            "The node that was planned for a stopped address attracts the promoted role.")
            { Breaks = ["L5"], Needs = run => HasFollower(run) && Injects(run, ResourceFaultKind.Die) },
        new("a-waiting-promotion-outlives-its-view", "instantiation", "Resources/Instantiation/AgentCalls.cs",
            "if (isPromotionObsolete)",
            "if (isPromotionObsolete && !ON)",
            "A promotion behind a slow monitor begins after its node has lost quorum.")
            { Breaks = ["S1", "S3", "S14"], Needs = run => HasRoles(run) && Injects(run, ResourceFaultKind.Slow) },
    ];

    private static SwarmMutant[] Founding =>
    [
        new("an-absent-founder-holds-the-level-back", "membership", "Nodes/Membership/AgreementProtocol.cs",
            "&& level > view.Level",
            "&& level > view.Level && !ON",
            "A new cluster stays at protocol level 1 until each node has joined.") { Breaks = ["L1"] },
        new("a-group-forgets-its-first-primary", "group-quorum", "Groups/Quorum/GroupQuorum.cs",
            "view.Level >= FeatureLevel.PrimaryGuards",
            "view.Level >= FeatureLevel.PrimaryGuards && !ON",
            "After a new disk a process group forms a second primary with the same number.")
            {
                Breaks = ["S3b"],
                Needs = run => run.Cluster.Quorum.TwoNode && Plays(run, "group-member", "quorum-members"),
            },
        new("a-restart-for-unfencing-is-not-awaited", "fencing", "Resources/Fencing/Unfencing/AwaitedRestarts.cs",
            "effects.Raise(new RestartsAwaited(nodes));",
            "effects.Raise(new RestartsAwaited(ON ? NodeSet.Empty : nodes));",
            "A node is fenced again for the restart that unfencing needs.") { Breaks = ["L6"], Needs = LeavesPower },
    ];

    private static SwarmMutant[] Holders =>
    [
        new("a-storage-fenced-node-keeps-its-locks", "leases", Lease,
            "device.LeavesPower",
            "device.LeavesPower && !ON",
            "Clients hold locks without a lease, although fencing leaves their node running.")
            { Breaks = ["S7"], Needs = run => HasHolders(run) && LeavesPower(run) },
        new("an-unfenced-node-keeps-its-locks", "leases", Lease,
            "!cluster.Properties.FencingEnabled",
            "!cluster.Properties.FencingEnabled && !ON",
            "Clients hold locks without a lease in a cluster without fencing.")
            { Breaks = ["S7"], Needs = run => HasHolders(run) && IsUnfenced(run) },
        new("a-revocation-waits-for-the-disk", "host", "Hosting/NodeHost.cs",
            "Answer.IsRevocation: true, Call: var call }",
            "Answer.IsRevocation: true, Call: var call } && !(_requiredWrite[component] > _lastDurableWrite && ON)",
            "A stalled disk keeps a client from learning that it has lost its lock.")
            { Breaks = ["S7"], Needs = run => HasHolders(run) && (LeavesPower(run) || IsUnfenced(run)) },
        new("a-candidate-outlasts-its-lease", "state", "Groups/State/StateHolds.cs",
            "if (hold.ReportedState == HoldState.Held) End(",
            "if (hold.ReportedState != HoldState.Held && ON) continue; if (hold.ReportedState == HoldState.Held) End(",
            "A client that waited is told of a grant that the log has taken back.")
            { Breaks = ["S7"], Needs = run => Plays(run, "state-holder") && IsUnfenced(run) },
        new("an-election-waits-for-fencing-that-is-off", "state", "Groups/State/StateHolds.cs",
            "secondCommandActions.Count > 0",
            "secondCommandActions.Count > 0 && !ON",
            "Without fencing, the client of a lost node stays the leader.")
            { Breaks = ["L3"], Needs = run => HasHolders(run) && IsUnfenced(run) },
    ];

    /// <summary>The one fault had three symptoms, and the swarm is to find each.</summary>
    private static SwarmMutant NeverWaits(string id, string what) => new(
        id, "manager", Wait,
        "if (view.Current is not { Level: >= FeatureLevel.ReplicatedState })",
        "if (ON) return StateFreshness.Current; if (view.Current is not { Level: >= FeatureLevel.ReplicatedState })",
        $"The coordinator does not wait for the current {what}.");

    private static bool Plays(Scenario run, params string[] kinds) =>
        run.Workloads.Any(workload => kinds.Contains(workload.Kind.Name));

    private static bool Injects(Scenario run, ResourceFaultKind how) =>
        run.Steps.Any(step => (step.Verb as FailResource)?.How == how);

    private static bool HasRetries(Scenario run) => Plays(run, "retried-changes");

    private static bool HasHolders(Scenario run) => Plays(run, "dlm-locks", "state-holder", "leases");

    private static bool HasRoles(Scenario run) => run.Cluster.Groups.Any(group => group.IsPromotable);

    private static bool HasDatabase(Scenario run) =>
        run.Cluster.Resources.Any(resource => resource.Parameters.Any(each => each.Key == "rep_mode"));

    private static bool HasFollower(Scenario run) =>
        run.Cluster.Colocations.Any(each => each.PrimaryRole == Role.Promoted);

    private static bool ReadsState(Scenario run) => HasRoles(run) || HasTickets(run);

    private static bool HasTickets(Scenario run) => run.Cluster.Tickets.Count > 0;

    private static bool HasBanningRules(Scenario run) => run.Cluster.Locations.SelectMany(each => each.Rules).Any(
        rule => rule is { Score: Score.MinusInfinity, Conditions: [AttributeCondition { Operation: "not_defined" }] });

    private static bool LeavesPower(Scenario run) => run.Cluster.Fencing.Any(device => device.LeavesPower);

    private static bool IsUnfenced(Scenario run) => !run.Cluster.Properties.FencingEnabled;
}
