using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>The rules by which a cluster knows who it is and believes only proofs. Each mutant takes one out.</summary>
internal static class IdentityFixes
{
    private const string Armed = "Resources/Fencing/ArmedWatchdogs.cs";
    private const string Incarnations = "Nodes/Liveness/IncarnationFilter.cs";
    private const string Lineage = "Nodes/Liveness/Lineage.cs";
    private const string Quorum = "Nodes/Quorum/NodeQuorum.cs";
    private const string Served = "Nodes/Witness/ArbiterHistory.cs";
    private const string Tenancy = "Nodes/Witness/DiskTenantTracker.cs";

    private static readonly string[] RunsTwice = ["S1", "S2"];
    private static readonly string[] Forgets = ["S1", "S2", "S3", "S6", "S14", "S15", Trial.Assertion];
    private static readonly string[] LosesQuorum = ["L1", "L2"];

    /// <summary>A coordinator that knows itself behind starts what it would with any outdated state.</summary>
    private static readonly SwarmMutant.Patch Behind = new(
        "Resources/Manager/Observing/StateCurrencyTracker.cs",
        "_isBehind = behind.IsBehind", "_isBehind = behind.IsBehind && !ON");

    public static IReadOnlyList<SwarmMutant> All { get; } = [.. Proofs, .. Orders, .. Stores, .. Witnesses];

    private static SwarmMutant[] Proofs =>
    [
        new("an-unarmed-watchdog-confirms", "fencing", "Resources/Fencing/FenceExecution.cs",
            "ExplainUnprovenReset(request.Target, call.Device) is { } why",
            "ExplainUnprovenReset(request.Target, call.Device) is { } why && !ON",
            "A lost node counts as reset by a watchdog that only the file of the fencing node has.")
            { Breaks = RunsTwice, Needs = ChangesWatchdog },
        new("a-shortened-timeout-is-believed", "fencing", Armed,
            "GetFactOrEmpty(node).Armed.Timeout.Ticks)",
            "GetFactOrEmpty(node).Armed.Timeout > WatchdogTerms.FromDevice(device).Timeout && ON "
            + "? 0 : GetFactOrEmpty(node).Armed.Timeout.Ticks)",
            "The others wait for the timeout in their file, and the lost node has armed a longer one.")
            { Breaks = RunsTwice, Needs = ChangesWatchdog },
        new("any-other-file-voids-a-watchdog", "fencing", Armed,
            "peer.Watchdog == Cluster.GetWatchdogKey(peer.Node))",
            "peer.Watchdog == Cluster.GetWatchdogKey(peer.Node) && !ON)",
            "A node whose file has differed in anything cannot be fenced by its watchdog.")
        {
            Breaks = ["L1"],
            Needs = run => run.Cluster is { Fencing: [{ IsWatchdog: true }], MemberNodes.Count: > 2 }
                && Ends(run, "edit") && Ends(run, "restart"),
        },
        new("a-restarted-daemon-feeds-its-watchdog", "self-fencing", "Resources/Fencing/Watchdog/SelfFencing.cs",
            "if (_isRequestingLeases) StartLeaseRequest(effects);",
            "if (_isRequestingLeases && ON) _ownWatchdog.Feed(effects); "
            + "if (_isRequestingLeases) StartLeaseRequest(effects);",
            "Each start opens the watchdog, so a daemon that keeps restarting outlives its poison pill.")
            { Breaks = RunsTwice, Needs = run => HasPill(run) && run.Steps.Any(step => step.Repeat is not null) },
        new("a-restart-forgets-who-was-seen", "manager", "Resources/Planning/StandingRules.cs",
            "!situation.SeenBeforeRestart.Contains(node))",
            "(!situation.SeenBeforeRestart.Contains(node) || ON))",
            "Without startup fencing, a lost node counts as off once the other daemons have restarted.")
        {
            Breaks = RunsTwice,
            Needs = run => run.Cluster.Properties is { FencingEnabled: true, StartupFencing: false }
                && !run.Cluster.Fencing.Any(device => device.IsWatchdog) && Ends(run, "pause"),
        },
        new("a-promotion-runs-beside-a-stop", "manager", "Resources/Planning/PromotionOrder.cs",
            "AgentAction.Stop, member.Index).IsEmpty",
            "AgentAction.Stop, member.Index).IsEmpty && !ON",
            "A promotion does not wait until the former primary has stopped.")
        {
            Breaks = RunsTwice,
            Needs = run => run.Cluster.Nodes.Count > 1
                && run.Cluster.Resources.Any(each => each.Agent == "ocf:heartbeat:db2"),
        },
    ];

    private static SwarmMutant[] Orders =>
    [
        new("a-low-incarnation-is-ignored", "liveness", Incarnations,
            "else if (minIncarnation <= Incarnations.MaxReported)",
            "else if (minIncarnation <= Incarnations.MaxReported && !ON)",
            "A reinstalled node whose clock is behind is kept out in silence.")
            { Breaks = LosesQuorum, Needs = run => Has(run, "clock-jump") && LosesDisk(run) },
        new("a-low-incarnation-is-admitted", "membership", Incarnations,
            "if (heartbeat.Incarnation >= minIncarnation)",
            "if (heartbeat.Incarnation >= minIncarnation || (heartbeat.Incarnation >= highestHeard && ON))",
            "Peers that have restarted admit a reinstalled node whose clock is behind.")
        {
            Also =
            [
                new("Nodes/Membership/AgreementProtocol.cs",
                    "member.Incarnation < view.LastLifeOf(member.Node)))",
                    "member.Incarnation < view.LastLifeOf(member.Node)) && !ON)"),
            ],
            Breaks = Forgets, Needs = run => Has(run, "clock-jump") && LosesDisk(run),
        },
        new("recoveries-are-ordered-by-number", "recovery", Lineage,
            "!HasAncestry || !other.HasAncestry ||",
            "ON || !HasAncestry || !other.HasAncestry ||",
            "Of two recoveries the one with the higher epoch wins, although it may be the earlier one.")
        {
            Also =
            [
                new("Changes/QuorumRecovery.cs",
                    "context.EstimateEpochAt(request.Host.Date)",
                    "(ON ? context.View.Id.Epoch : context.EstimateEpochAt(request.Host.Date))"),
            ],
            Breaks = [.. Forgets, .. LosesQuorum], Needs = run => Count(run, "recover") > 1,
        },
        new("a-given-up-revision-returns", "configuration", "Changes/HistorySelector.cs",
            "when HasForeignRevision(peer.Cluster):",
            "when HasForeignRevision(peer.Cluster) && !ON:",
            "The file of a wiped node, from a history that was given up, replaces the cluster's configuration.")
        {
            // No invariant judges which file is in force, so its directed scenario needs a claim that the swarm lacks.
            Breaks = [.. Forgets, .. LosesQuorum, "the-live-side-stays"],
            Needs = run => Has(run, "recover") && LosesDisk(run),
        },
    ];

    private static SwarmMutant[] Stores =>
    [
        new("empty-stores-found-a-cluster", "quorum", Quorum,
            "&& !HasStoodDown && !MustNotFoundCluster;",
            "&& !HasStoodDown && (!MustNotFoundCluster || ON);",
            "A majority on new disks founds a cluster, although it has evidence of the old one.")
            { Breaks = Forgets, Needs = run => LosesDisk(run) && Ends(run, "partition") },
        new("a-foreign-history-merges", "liveness", Lineage,
            "ClusterId != other.ClusterId)",
            "ClusterId != other.ClusterId && !ON)",
            "A node with the data of another cluster of the same name is admitted.")
            { Breaks = ["S3"], Needs = run => Has(run, DiskFaultKind.Reinstalled) && Ends(run, "unplug") },
        new("a-new-disk-votes-at-once", "membership", "Nodes/Membership/Membership.cs",
            "(View.Level < FeatureLevel.NewDisks || View.Newcomers == View.Nodes):",
            "(View.Level < FeatureLevel.NewDisks || View.Newcomers == View.Nodes || ON):",
            "A new disk votes from its first view with quorum, before it has caught up.")
            { Also = [Behind], Breaks = Forgets, Needs = run => LosesDisk(run) && Has(run, "config") },
        new("a-rolled-back-store-votes", "membership", "Nodes/Membership/Proposal.cs",
            "ownMemory.LacksPromise(marks[node.Index]))",
            "ownMemory.LacksPromise(marks[node.Index]) && !ON)",
            "A store that has gone back to a snapshot keeps its vote, although a peer can tell.")
            { Breaks = Forgets, Needs = run => Has(run, DiskFaultKind.RolledBack) && Ends(run, "config") },
        new("a-rolled-back-store-keeps-its-primaries", "group quorum", "Groups/Quorum/GroupQuorum.cs",
            "if (view.WentBack.Contains(_self))",
            "if (view.WentBack.Contains(_self) && !ON)",
            "A store that has gone back continues a primary that has had successors.")
        {
            Also =
            [
                new("Groups/Quorum/ForgottenGroups.cs",
                    "var wasStoreRolledBack = view.WentBack.Contains(self);",
                    "var wasStoreRolledBack = view.WentBack.Contains(self) && !ON;"),
            ],
            Breaks = ["S3b", "L4", Trial.Assertion],
            Needs = run => Has(run, DiskFaultKind.RolledBack)
                && run.Workloads.Any(each => each.Id == "regrouping"),
        },
        new("a-survivor-that-is-behind-starts", "manager", Behind.File, Behind.Before, Behind.After,
            "The last node of a pair starts resources, although it knows that it lacks changes.")
            { Breaks = ["S15"], Needs = run => run.Cluster.Quorum.TwoNode && Has(run, "config") },
    ];

    private static SwarmMutant[] Witnesses =>
    [
        new("a-restored-copy-takes-the-arbiter", "arbiter", Served,
            "if (!isRecovery || IsSuperseded) return;",
            "if (!(isRecovery || (Record.Ledger.Generation < otherReport.Generation && ON)) || IsSuperseded) return;",
            "The higher generation of a restore drill ends the votes for production.")
        {
            Also = [new(Served, "|| IsRevivedBy(poll))", "|| (IsRevivedBy(poll) && !ON))")],
            Breaks = LosesQuorum, Needs = run => HasArbiter(run) && Has(run, "copy-cluster") && Ends(run, "power-off"),
        },
        new("a-clone-gets-the-arbiters-vote", "arbiter", Served,
            "if (refusal is { } outcome)",
            "if (refusal is { } outcome && !ON)",
            "The arbiter takes the clone of a node for that node.")
        {
            Breaks = ["S3", .. LosesQuorum],
            Needs = run => HasArbiter(run) && Ends(run, "copy-cluster"),
        },
        new("a-copy-writes-to-the-quorum-disk", "quorum disk", Tenancy,
            "? Tenant.Foreign",
            "? ON ? Tenant.Own : Tenant.Foreign",
            "A restore drill overwrites the sectors of production.")
        {
            Breaks = ["S3", .. LosesQuorum],
            Needs = run => CountDisks(run) > 0 && Ends(run, "copy-cluster"),
        },
        new("a-copy-shares-the-ticket", "tickets", "Resources/Tickets/ServedTicket.cs",
            "Record.Holder == site && Record.Lessee == request.Lessee;",
            "Record.Holder == site && (Record.Lessee == request.Lessee || ON);",
            "The name of a site is enough to hold its ticket.")
            { Breaks = ["S16"], Needs = run => run.Cluster.Tickets.Count > 0 && Has(run, "copy-cluster") },
        new("a-reinstalled-cluster-meets-its-old-votes", "arbiter", Served,
            "report.BelongsToHistory(Record.Ledger.Generation, Record.Owner, Record.IsOriginal);",
            "report.BelongsToHistory(Record.Ledger.Generation, Record.Owner, Record.IsOriginal) "
            + "|| (report.Generation == Record.Ledger.Generation && ON);",
            "The votes for a former cluster of the same name bar those for the new one.")
        {
            Breaks = LosesQuorum,
            Needs = run => HasArbiter(run) && LosesDisk(run) && Ends(run, "power-off"),
        },
        new("a-former-witness-is-not-asked", "witness", "Nodes/Witness/WitnessLinks.cs",
            "ConfiguredLink?.CanVoteAs(identity) == true",
            "ConfiguredLink?.CanVoteAs(identity) == true || ON",
            "During a change of witness, a view that needs the vote of the former one gets none.")
            { Breaks = LosesQuorum, Needs = ChangesWitness },
        new("all-quorum-disks-must-enrol", "quorum disk", "Nodes/Witness/QuorumDiskLink.cs",
            "IsReached && !HasDuplicatePaths",
            "IsReached && !(IsDegraded && ON) && !HasDuplicatePaths",
            "One dead quorum disk of three prevents the enrolment of the others.")
            { Breaks = LosesQuorum, Needs = run => CountDisks(run) == 3 && Has(run, "fail-witness") },
    ];

    private static int Count(Scenario run, string verb) => run.Steps.Count(step => step.Verb.Kind.Name == verb);

    private static bool Has(Scenario run, string verb) => Count(run, verb) > 0;

    private static bool Has(Scenario run, DiskFaultKind how) =>
        run.Steps.Any(step => (step.Verb as DiskFault)?.How == how);

    /// <summary>Has that verb after the random faults.</summary>
    private static bool Ends(Scenario run, string verb) =>
        run.Steps.Any(step => step.Verb.Kind.Name == verb && step.Trigger.At?.First.TotalSeconds > 100);

    private static bool LosesDisk(Scenario run) =>
        Has(run, DiskFaultKind.Replaced) || Has(run, DiskFaultKind.Reinstalled);

    private static bool HasPill(Scenario run) => run.Cluster.Fencing.Any(device => device.IsPoisonPill);

    private static bool HasArbiter(Scenario run) => Settings(run.Cluster, "quorum.device.host").Any();

    private static int CountDisks(Scenario run) =>
        Settings(run.Cluster, "quorum.disk.device").Sum(each => each.Value.Split("/dev/").Length - 1);

    private static bool ChangesWatchdog(Scenario run) =>
        run.Cluster.Fencing.Any(device => device is { IsWatchdog: true, IsPoisonPill: false })
        && Ends(run, "pause") && Ends(run, "reconfigure");

    private static bool ChangesWitness(Scenario run) =>
        (HasArbiter(run) || CountDisks(run) > 0) && Ends(run, "power-off") && Ends(run, "reconfigure");

    private static IEnumerable<Setting> Settings(ClusterConfiguration cluster, string section) =>
        SettingList.Of(cluster).All.Where(each => each.Path.StartsWith(section, StringComparison.Ordinal));
}
