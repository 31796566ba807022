namespace Ocf.Scenarios;

/// <summary>
/// The swarm features that add resources which depend on each other, and routine operations and failures on them.
/// </summary>
/// <remarks>
/// Each feature adds YAML to the draft of a generated scenario. <c>OneIn: 6</c> selects it for one in six of the drafts
/// that it fits, and <c>draft.ChooseOneOf</c> picks one of its arguments at random.
/// </remarks>
internal static class ConstraintFeatures
{
    private const string DrbdAgent = "ocf:linbit:drbd";
    private const string ServiceKeys = "agent: 'ocf:heartbeat:anything', monitor: 3s";

    private static readonly string[] UpgradeFeatures = ["an upgrade", "an upgrade by clean restarts"];

    private static readonly Feature StorageStack =
        new("a file system on replicated storage", OneIn: 6, AddStorageStack) { Excludes = UpgradeFeatures };

    public static IReadOnlyList<Feature> All { get; } =
    [
        StorageStack,
        // The monitor exits with 9 (failed while promoted) or 1 (generic error).
        CreateStackFeature("a failed primary under its users", oneIn: 3, draft => draft.AddStep(
            "at: 3s..30s, fail-resource: {id: disk, node: primary(disk), action: monitor, count: 1, "
            + $"rc: {draft.ChooseOneOf("9", "1")}}}")),
        // An instance is promoted or demoted outside the cluster's control.
        CreateStackFeature(
            "a role that changes by itself", oneIn: 3, draft => draft.AddStep("at: 3s..30s, by-hand: {id: disk, "
            + draft.ChooseOneOf("node: random, action: promote}", "node: primary(disk), action: demote}"))),
        CreateStackFeature(
            "disabled storage", oneIn: 4, draft => draft.AddStep("at: 3s..20s, for: 2s..10s, config: {disable: disk}")),
        CreateStackFeature("renames", oneIn: 2, AddRename),
        new("a move by hand", OneIn: 16, AddMoveByHand)
        {
            Excludes = UpgradeFeatures, Fits = draft => draft.GetSetting("properties", "fencing-enabled") != "false",
        },
        new("replicas that promote themselves", OneIn: 24, AddSelfPromotingReplicas),
        new("a rename of a single resource", OneIn: 24, draft =>
        {
            draft.Add("resources", $"id: single, {ServiceKeys}, params: {{binfile: single}}");
            draft.AddStep("at: 3s..15s, reconfigure: {rename: single}");
        }) { Excludes = UpgradeFeatures },
        new("full nodes", OneIn: 20, AddFullNodes),
        // A resource that must not run on the same node as the primary.
        CreateStackFeature("a rival of the promoted role", oneIn: 4, draft =>
        {
            draft.Add("resources", $"id: backup, {ServiceKeys}, params: {{binfile: backup}}");
            draft.Add("constraints", "colocation: backup with promoted disk, score: -INFINITY");
            draft.AddStep("at: 3s..25s, for: 2s..10s, move: {resource: disk, to: random}");
        }),
    ];

    /// <summary>Creates a feature that applies only to a draft that has <see cref="StorageStack"/>.</summary>
    private static Feature CreateStackFeature(string name, int oneIn, Action<ScenarioDraft> add) =>
        new(name, oneIn, add) { Fits = draft => draft.Has(StorageStack), Excludes = UpgradeFeatures };

    /// <summary>
    /// Adds a replicated disk, a file system with a server on its primary, and a client of that server.
    /// </summary>
    private static void AddStorageStack(ScenarioDraft draft)
    {
        draft.Add(
            "resources",
            $"id: disk, agent: '{draft.ChooseReplicaAgent(DrbdAgent)}', params: {{drbd_resource: r0}}, monitor: 2s, "
            + $"clone: {{promotable: true, notify: {draft.ChooseOneOf("true", "false")}}}");
        draft.Add(
            "resources",
            "id: store, group: [{id: fs, agent: 'ocf:heartbeat:Filesystem', params: {directory: /srv}, monitor: 60s}, "
            + $"{{id: server, {ServiceKeys}, params: {{binfile: server}}}}]");
        draft.Add("resources", $"id: client, {ServiceKeys}{draft.ChooseOneOf("", ", params: {binfile: client}")}");
        draft.Add("constraints", "colocation: store with promoted disk");
        draft.Add("constraints", "order: promote disk then store");
        draft.Add("constraints", "order: store then client");
        if (draft.ChooseOneOf("near", "far") == "near") draft.Add("constraints", "colocation: client with store");
    }

    /// <summary>
    /// Adds a replicated resource, one of whose instances is promoted outside the cluster's control. The cluster must
    /// then demote that instance, and not the rightful primary.
    /// </summary>
    private static void AddSelfPromotingReplicas(ScenarioDraft draft)
    {
        draft.Add(
            "resources",
            $"id: rogue, agent: '{draft.ChooseReplicaAgent(DrbdAgent)}', params: {{drbd_resource: r1}}, "
            + $"monitor: 1s, "
            + "clone: {promotable: true}");

        // The late variant lets the cluster come to rest first, because until then invariant L5
        // (no-needless-demotion) accepts most demotions.
        var (moveTime, promoteTime) =
            draft.ChooseOneOf("early", "late") == "early" ? ("2s", "3s..30s") : ("65s", "110s");

        // First move the primary role to the last node. Of two primaries with equal scores the first node wins, so
        // without the move the rightful primary would always keep its role, and nothing would be tested.
        draft.AddStep($"at: {moveTime}, for: 3s, move: {{resource: rogue, to: {draft.Nodes[^1]}}}");
        draft.AddStep($"at: {promoteTime}, by-hand: {{id: rogue, node: random, action: promote}}");
    }

    /// <summary>Renames, regroups or replaces a resource, possibly while an operator's command applies to it.</summary>
    private static void AddRename(ScenarioDraft draft)
    {
        var id = draft.ChooseOneOf("store", "store", "client", "disk");
        var command =
            draft.ChooseOneOf(
                $"config: {{disable: {id}}}", $"ban: {{resource: {id}, node: random}}", $"unmanage: {id}");
        var change = draft.ChooseOneOf("rename", "regroup", id == "store" ? "replace" : "rename");
        draft.AddStep($"at: 2s..8s, chance: 50%, for: 10s..30s, {command}");
        draft.AddStep($"at: 4s..15s, {draft.ChooseOneOf("", "for: 1s..20s, ")}reconfigure: {{{change}: {id}}}");
    }

    /// <summary>Adds a resource that is moved outside the cluster's control while it is unmanaged.</summary>
    private static void AddMoveByHand(ScenarioDraft draft)
    {
        draft.Add("resources", $"id: handled, {ServiceKeys}, params: {{binfile: handled}}");
        var duration = draft.ChooseOneOf("3s", "2s..20s");
        draft.AddStep(
            $"at: 3s, for: {duration}, {draft.ChooseOneOf("unmanage: handled", "maintenance: owner(handled)")}");
        draft.AddStep("at: 4s..5s, by-hand: {id: handled, node: random, action: move}");
        // With the fixed duration of 3 s, the resource is managed again at 6 s. Stall the disk of its new node just
        // before, so that this node is the last to learn of that.
        if (duration == "3s") draft.AddStep("at: 5900ms, for: 1s, disk: {node: owner(handled), how: stall}");
    }

    /// <summary>
    /// Adds two virtual machines of which each node can hold only one, so that moving one displaces the other.
    /// </summary>
    private static void AddFullNodes(ScenarioDraft draft)
    {
        draft.SetProperty("placement-strategy", "utilization");
        foreach (var node in draft.Nodes) draft.AddCapacity(node, "slots", "3");
        foreach (var (id, priority) in new[] { ("large", "10"), ("lesser", "0") })
            draft.Add(
                "resources",
                $"id: {id}, agent: 'ocf:heartbeat:VirtualDomain', utilization: {{slots: 2}}, "
                + $"meta: {{priority: {priority}, allow-migrate: {draft.ChooseOneOf("true", "false")}}}");
        draft.AddStep("at: 3s..25s, for: 2s..10s, move: {resource: large, to: random}");
    }
}
