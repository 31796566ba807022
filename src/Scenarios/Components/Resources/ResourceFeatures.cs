using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>The swarm features that add resources, constraints and policies to the generated cluster.</summary>
/// <remarks>
/// A feature edits the draft of a generated scenario: it adds YAML entries to the cluster file, and steps to the run.
/// It is applied to one in <c>OneIn</c> of the drafts that pass its <c>Fits</c> test, and never together with a feature
/// that its <c>Excludes</c> names. <c>draft.ChooseOneOf</c> picks at random, so a repeated argument is more likely. In
/// a step, <c>5s..35s</c> is a random time in that range, and <c>for</c> undoes the step after that time.
/// </remarks>
internal static class ResourceFeatures
{
    private const string DummyAgent = "agent: 'ocf:heartbeat:Dummy'";
    private const string StatefulAgent = "agent: 'ocf:heartbeat:Stateful'";

    /// <summary>
    /// The features that cannot be combined with PostgreSQL. For example, storage fencing by reservations would leave a
    /// primary running on its own copy of the data, which violates the invariant S1 (no-split-brain).
    /// </summary>
    private static readonly string[] NotWithPostgreSql =
        ["an upgrade", "an upgrade by clean restarts", "storage fencing"];

    public static IReadOnlyList<Feature> All { get; } =
    [
        // A trait adds nothing. It only names, for the coverage report, what the generated cluster may have already.
        Feature.CreateTrait("resource groups", cluster => cluster.Groups.Any(each => each.Members.Count > 1)),
        Feature.CreateTrait("clones", cluster => cluster.Groups.Any(each => each.CloneOptions is not null)),
        Feature.CreateTrait("unique clones", cluster => cluster.Groups.Any(each => each.Instance is not null)),
        Feature.CreateTrait("live migration", cluster => cluster.Resources.Any(each => each.AllowsMigration)),
        Feature.CreateTrait("colocations", cluster => cluster.Colocations.Count > 0),
        Feature.CreateTrait("orders", cluster => cluster.Orders.Count > 0),

        new("a database", OneIn: 2, AddPromotableDatabaseClone),
        new("a ticket", OneIn: 5, draft =>
        {
            draft.Add("resources", $"id: sited, {DummyAgent}");
            draft.Add(
                "constraints", $"ticket: sited needs site, loss-policy: {draft.ChooseOneOf("stop", "stop", "fence")}");
            draft.AddStep("at: 2s..5s, for: 5s..35s, grant: {ticket: site}");
        }),
        new("node attributes", OneIn: 8, AddAttributes),
        new("node health", OneIn: 20, AddHealth),
        new("a watched resource", OneIn: 12, AddWatchedResource),
        new("a unit that keeps dying", OneIn: 12, draft =>
        {
            draft.Add("resources", "id: unit, agent: 'systemd:unit', monitor: 1s");
            foreach (var second in (int[])[5, 10, 15, 20])
                draft.AddStep($"at: {second}s, fail-resource: {{id: unit, how: die}}");
        }),
        Feature.ForProperty("agent-environment", oneIn: 20, "{TZ: UTC}"),
        new("on-fail", OneIn: 12, AddOnFail),
        new("rare resource options", OneIn: 20, AddRareOptions),
        new("a node without the software", OneIn: 20, draft =>
        {
            var node = draft.ChooseOneOf(draft.Nodes);
            // The OCF exit codes for invalid arguments (2) and for software that is not installed (5).
            var exitCode = draft.ChooseOneOf("2", "5");
            draft.Add("resources", $"id: picky, {DummyAgent}, avoid: {{{node}: INFINITY}}");
            draft.AddStep(
                $"at: 0s, for: 30s, fail-resource: {{id: picky, node: {node}, action: monitor, rc: {exitCode}}}");
        }),
        new("a virtual machine", OneIn: 16, draft =>
        {
            draft.Add("resources", "id: vm, agent: 'ocf:heartbeat:VirtualDomain', meta: {allow-migrate: true}");
            draft.AddStep("at: 5s..25s, for: 2s..10s, move: {resource: vm, to: random}");
        }),
        new("shutdown-lock", OneIn: 20, draft =>
        {
            draft.SetProperty("shutdown-lock", "true");
            draft.SetProperty("shutdown-lock-limit", "20s");
        })
        {
            Fits = draft => draft.GetSetting("properties", "no-quorum-policy") != "ignore",
        },
        new("an opt-in cluster", OneIn: 30, draft =>
        {
            draft.SetProperty("symmetric-cluster", "false");
            // Now a resource runs only where a constraint allows it. g1 is the first generated resource group.
            draft.Add("constraints", $"location: g1 on {draft.ChooseOneOf(draft.Nodes)}, score: 0");
        }),
        new("a cluster at rest", OneIn: 50, draft =>
            draft.SetProperty(draft.ChooseOneOf("maintenance-mode", "stop-all-resources"), "true")),
        new("permanent promotion scores", OneIn: 16, draft => draft.Add(
            "resources", "id: paf, agent: 'ocf:heartbeat:pgsqlms', monitor: 3s, clone: {promotable: true}"))
        {
            Fits = draft => !draft.UsesReservations,
            Excludes = NotWithPostgreSql,
        },
        new("promotion bans", OneIn: 10, AddPromotionBans) { Fits = draft => GetPromotableClones(draft).Length > 0 },
        new("a primary that serves until its stop", OneIn: 10, AddLingeringPrimary),
        new("a database that heals itself", OneIn: 6, AddPostgreSql)
        {
            Fits = draft => !draft.UsesReservations,
            Excludes = NotWithPostgreSql,
        },
        new("switchovers", OneIn: 2, AddSwitchovers) { Fits = draft => GetResourcesWithPrimary(draft).Length > 0 },
        new("a forced promotion", OneIn: 4, AddForcedPromotion)
        {
            Fits = draft => draft.Members.Length > 1 && GetResourcesWithPrimary(draft).Contains("pg"),
            Excludes = ["storage fencing"],
        },
        new("procedures of a database", OneIn: 2, AddDatabaseProcedures)
        {
            // "pg" is the id of the database that AddPostgreSql adds.
            Fits = draft => GetResourcesWithPrimary(draft).Contains("pg"),
            Excludes = NotWithPostgreSql,
        },
        new("faults of a database", OneIn: 2, AddDatabaseFaults)
        {
            Fits = draft => GetResourcesWithPrimary(draft).Contains("pg"),
            Excludes = NotWithPostgreSql,
        },
    ];

    /// <summary>
    /// Returns the ids of the resources that have a primary: promotable clones and PostgreSQL databases.
    /// </summary>
    private static string[] GetResourcesWithPrimary(ScenarioDraft draft) =>
    [
        .. GetPromotableClones(draft),
        .. from resource in draft.Cluster.ItemsOf("resources").OfType<YamlMapping>()
           where resource.TextOf("agent") == DatabaseSettings.Agent
           select resource.TextOf("id"),
    ];

    private static void AddSwitchovers(ScenarioDraft draft)
    {
        foreach (var id in GetResourcesWithPrimary(draft))
        {
            draft.AddStep($"at: 6s..30s, switchover: {{resource: {id}, to: random}}");
            draft.AddStep($"after: 100ms..8s, switchover: {{resource: {id}, to: random}}");
        }
    }

    /// <summary>
    /// Forces the promotion of a copy that may lack writes. With n1, n2 and n3: first n2 and n3 go on standby, so that
    /// n1 continues alone. Then n1 goes on standby too, n2 and n3 return, and n3 is promoted by force.
    /// </summary>
    private static void AddForcedPromotion(ScenarioDraft draft)
    {
        draft.AddStep($"at: 10s..14s, for: 12s, standby: [{string.Join(", ", draft.Members[1..])}]");
        draft.AddStep($"at: 20s, for: 8s..18s, standby: {draft.Members[0]}");
        draft.AddStep($"at: 26s..32s, force-promote: {{resource: pg, to: {draft.Members[^1]}}}");
    }

    private static void AddDatabaseProcedures(ScenarioDraft draft)
    {
        var first = draft.ChooseOneOf("restart", "restore", "restore-latest", "upgrade");
        draft.AddStep($"at: 8s..25s, database: {{id: pg, do: {first}}}");
        var next = draft.ChooseOneOf("restart", "restore", "restore-latest", "undo-restore", "undo-upgrade", "cancel");
        draft.AddStep($"after: 100ms..20s, database: {{id: pg, do: {next}}}");
    }

    private static void AddDatabaseFaults(ScenarioDraft draft)
    {
        string[] faultNames = [.. FailDatabase.FaultNames.Select(each => each.Word)];
        foreach (var node in (string[])["random", "random", "primary(pg)"])
            draft.AddStep(
                $"at: 6s..25s, for: 1s..35s, fail-database: {{id: pg, node: {node}, how: "
                + $"{draft.ChooseOneOf(faultNames)}}}");
    }

    private static string[] GetPromotableClones(ScenarioDraft draft) =>
    [
        .. from resource in draft.Cluster.ItemsOf("resources").OfType<YamlMapping>()
           where resource.Find("clone") is YamlMapping clone
               && clone.FlagOf("promotable") == true && clone.FlagOf("globally-unique") != true
           select resource.TextOf("id"),
    ];

    /// <summary>Adds two promotion bans. They may overlap, and then leave no node that can be promoted.</summary>
    private static void AddPromotionBans(ScenarioDraft draft)
    {
        var ban =
            $"attribute: {{node: any, name: {PromotionBan.Scope}/{draft.ChooseOneOf(GetPromotableClones(draft))}}}";
        draft.AddStep($"at: 3s..10s, {draft.ChooseOneOf("", "for: 5s..30s, ")}{ban}");
        draft.AddStep($"at: 10s..30s, for: 100ms..10s, {ban}");
    }

    /// <summary>Adds a promotable clone "db" and, half of the time, an IP address that follows its primary.</summary>
    private static void AddPromotableDatabaseClone(ScenarioDraft draft)
    {
        // Without replication all instances have the same promotion score, so that any other score decides.
        var mode = draft.ChooseOneOf("sync", "sync", "async", "none");
        var agent = draft.ChooseReplicaAgent("ocf:heartbeat:pgsql");
        draft.Add(
            "resources",
            $"id: db, agent: '{agent}', params: {{rep_mode: {mode}}}, "
            + $"monitor: 3s, clone: {{promotable: true, notify: {draft.ChooseOneOf("true", "false")}}}");
        if (draft.ChooseOneOf("alone", "address") == "alone") return;
        draft.Add("resources", $"id: vip, {ChooseAddressAgent(draft)}");
        draft.Add("constraints", "colocation: vip with promoted db");
        draft.Add("constraints", "order: promote db then start vip");
    }

    /// <summary>
    /// Returns the agent for an IP address. It is a dummy if fencing cuts only the storage, because a real address
    /// would then run twice.
    /// </summary>
    private static string ChooseAddressAgent(ScenarioDraft draft) =>
        draft.CutsStorage ? DummyAgent : "agent: 'ocf:heartbeat:IPaddr2'";

    /// <summary>
    /// Adds a database "pg" that Ocf's own PostgreSQL agent manages, and a step that makes its primary fail or move. In
    /// half of the runs, an IP address follows the primary.
    /// </summary>
    private static void AddPostgreSql(ScenarioDraft draft)
    {
        var mode =
            draft.ChooseOneOf("sync", "sync", draft.Members.Length > 2 ? "strict" : "sync", "async, max_lag: 256kB");
        var extraParameters = draft.ChooseOneOf("", ", settings: jit = off", ", settings: max_connections = 50")
            + draft.ChooseOneOf("", ", pgbackrest: main", ", pgbackrest: main")
            + (draft.Members.Length > 2 ? draft.ChooseOneOf("", "", $", never_sync: {draft.Members[^1]}") : "");
        draft.Add("resources",
            $"id: pg, agent: '{DatabaseSettings.Agent}', params: {{replication: {mode}{extraParameters}}}");
        draft.AddStep("at: 8s..30s, " + draft.ChooseOneOf(
            "fail-resource: {id: pg, node: primary(pg), how: die}", "for: 2s..10s, move: {resource: pg, to: random}",
            "for: 2s..10s, ban: {resource: pg, node: primary(pg)}", "switchover: {resource: pg, to: random}"));
        draft.AddStep("at: 10s..40s, chance: 25%, force-promote: {resource: pg, to: random}");
        if (draft.ChooseOneOf("alone", "address") == "alone") return;
        draft.Add("resources", $"id: pg-vip, {ChooseAddressAgent(draft)}");
        draft.Add("constraints", "colocation: pg-vip with promoted pg");
    }

    /// <summary>
    /// Adds a primary that serves until it is stopped. Its stop is slow, so that faults hit the time between the
    /// demotion and the next promotion.
    /// </summary>
    private static void AddLingeringPrimary(ScenarioDraft draft)
    {
        const string Agent = "agent: 'ocf:heartbeat:db2'";
        draft.AddAgent($"{Agent}, stop: 100ms..3s, demote: 50ms, primary-until-stopped: true");
        draft.Add(
            "resources",
            $"id: hadr, {Agent}, monitor: 3s, clone: {{promotable: true, notify: "
            + $"{draft.ChooseOneOf("true", "false")}}}");
        draft.AddStep("at: 5s..25s, for: 2s..10s, ban: {resource: hadr, node: primary(hadr)}");
    }

    /// <summary>Adds a resource whose placement depends on a node attribute, and a step that sets it.</summary>
    private static void AddAttributes(ScenarioDraft draft)
    {
        draft.Add("resources", $"id: ruled, {DummyAgent}");
        draft.SetOnNode(
            draft.ChooseOneOf(draft.Nodes), "attributes", draft.ChooseOneOf("{weak: 1}", "{weak: 2}", "{rack: a}"));
        draft.Add("constraints", draft.ChooseOneOf(
            "location: ruled if not_defined weak, score: -INFINITY",
            "location: ruled if defined weak, score-attribute: weak",
            "colocation: ruled with g1, node-attribute: weak, influence: false"));
        draft.AddStep(
            $"at: 2s..10s, for: 5s..30s, attribute: {{node: {draft.ChooseOneOf("any", "all")}, name: weak, value: '2', "
            + $"{draft.ChooseOneOf("until-boot: true", "until-boot: false", "dampen: 1s")}}}");
    }

    private static void AddHealth(ScenarioDraft draft)
    {
        var strategy = draft.ChooseOneOf("progressive", "custom");
        draft.SetProperty("node-health-strategy", strategy);
        if (strategy == "progressive") draft.SetProperty("node-health-base", "10");
        foreach (var (colour, score) in new[] { ("red", "-1000"), ("yellow", "-5"), ("green", "5") })
            draft.SetProperty($"node-health-{colour}", score);
        draft.AddStep(
            "at: 5s..20s, for: 1s..20s, "
            + $"attribute: {{node: any, name: '#health-disk', value: {draft.ChooseOneOf("red", "yellow", "green")}}}");
    }

    private static void AddWatchedResource(ScenarioDraft draft)
    {
        var watchOptions = draft.ChooseOneOf(
            "reports: true, heartbeat-warning: 1s, heartbeat-timeout: 2s, start-grace: 1s",
            "failures: 2, out-of: 3, jitter: 200ms",
            "pid-file: /run/w.pid, cgroup: /w, port: 80, file: /run/w.socket");
        var role = draft.ChooseOneOf("Started", "Promoted", "Unpromoted", "Stopped");
        draft.Add(
            "resources",
            $"id: watched, {StatefulAgent}, monitor: 3s, clone: {{promotable: true, clone-max: 1}}, "
            + $"watch: {{{watchOptions}, monitors: [{{interval: 2s, timeout: 5s, depth: 10, role: {role}}}]}}");
    }

    private static void AddOnFail(ScenarioDraft draft)
    {
        var reaction = draft.ChooseOneOf("restart", "block", "stop", "standby", "fence");
        var policy = draft.ChooseOneOf(
            "monitor: demote", "start: ignore", "monitor: ignore", "stop: block",
            $"start: {reaction}", $"monitor: {reaction}", $"promote: {reaction}", $"demote: {reaction}");
        draft.Add(
            "resources",
            $"id: fragile, {StatefulAgent}, monitor: 2s, start-timeout: 10s, monitor-timeout: 5s, "
            + $"clone: {{promotable: true}}, on-fail: {{{policy}}}");
    }

    private static void AddRareOptions(ScenarioDraft draft)
    {
        // A bundle's IP addresses would run twice if fencing cuts only the storage.
        var network = draft.CutsStorage
            ? ""
            : ", network: {ip-range-start: 192.0.2.50, host-netmask: 24, host-interface: eth0}";
        draft.Add("resources", "id: rare, " + draft.ChooseOneOf(
            $"{DummyAgent}, meta: {{is-managed: false}}",
            $"{DummyAgent}, meta: {{maintenance: true}}",
            $"{StatefulAgent}, clone: {{promotable: true}}, meta: {{target-role: Unpromoted}}",
            $"group: [{{id: vital, {DummyAgent}}}, {{id: minor, {DummyAgent}}}], "
            + "meta: {critical: false, migration-threshold: 1}",
            $"{DummyAgent}, meta: {{allow-migrate: true}}, migrate-timeout: 5s, process: {{at-once: 1}}",
            $"{StatefulAgent}, clone: {{globally-unique: true, promotable: true, clone-max: 3, clone-node-max: 2, "
            + "promoted-max: 2, promoted-node-max: 2}",
            $"group: [{{id: in-rare, {DummyAgent}}}], bundle: {{replicas: 3, replicas-per-host: 2{network}}}"));
        draft.Add("resources", $"id: base, {DummyAgent}, clone: {{}}");
        draft.Add("constraints", draft.ChooseOneOf(
            "order: base then rare, symmetrical: false",
            "order: base then rare, require-all: false",
            $"location: base on {draft.ChooseOneOf(draft.Nodes)}, score: 0, resource-discovery: exclusive"));
    }
}
