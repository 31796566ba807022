using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// The swarm features that add operator commands alongside the faults. Each feature is drawn for one in <c>OneIn</c>
/// generated scenarios, and adds steps, written in YAML, to the scenario's draft.
/// </summary>
/// <remarks>
/// A member is a node that is not remote, and <c>g1</c> is a resource group of the generated cluster.
/// <c>ChooseOneOf</c> draws at random, so an item that is listed twice is twice as likely.
/// </remarks>
internal static class OperatorFeatures
{
    public static IReadOnlyList<Feature> All { get; } =
    [
        new("operators' commands", OneIn: 3, draft =>
            draft.AddStep("at: 4s, for: 30s, chaos: {mean-gap: 4s, mix: operators, then: nothing}")),
        new("commands that are taken back", OneIn: 12, draft =>
        {
            var node = draft.ChooseOneOf(draft.Members);
            draft.AddStep($"at: 4s..15s, standby: {node}");
            draft.AddStep($"at: 4s..15s, move: {{resource: g1, to: {draft.ChooseOneOf(draft.Members)}}}");
            draft.AddStep($"at: 15s..35s, unstandby: {node}");
            draft.AddStep("at: 15s..35s, unmove: g1");
            draft.AddStep("at: 15s..35s, heal: all");
        }),
        new("commands in a calm cluster", OneIn: 8, draft => draft.AddStep(
            "at: 70s, for: 40s, chaos: {mean-gap: 8s, mix: [ban, disable, leave, move, standby], then: nothing}"))
        {
            IsLate = true, Fits = draft => draft.Members.Length > 1,
            Excludes = ["a single node that restarts on a slow disk"],
        },
        new("configuration changes", OneIn: 5, draft =>
            draft.AddStep("at: 4s, for: 30s, chaos: {mean-gap: 6s, mix: [reconfigure], then: nothing}")),
        new("parameter changes", OneIn: 5, draft =>
            draft.AddStep("at: 4s, for: 30s, chaos: {mean-gap: 8s, mix: [set-parameter], then: nothing}")),
        new("a client that dies in an update", OneIn: 12, draft =>
        {
            var startSecond = draft.ChooseOneOf("6", "14", "25");
            draft.AddStep($"at: {startSecond}s, edit: property set batch-limit=2");
            // The client is killed within 10 ms of the edit: "6s..6010ms", for example.
            draft.AddStep($"at: {startSecond}s..{startSecond}010ms, kill-client: config");
        }),
        new("a restart under maintenance", OneIn: 6, RestartUnderMaintenance),
        new("a stop of the cluster", OneIn: 12, draft => draft.AddStep(
            $"at: 5s..25s, for: 3s..15s, cluster-stop: {draft.ChooseOneOf(draft.Members)}")),
        new("a removed node", OneIn: 6, RemoveNode)
        {
            Fits = CanRemoveNode,
            Excludes = ["routers", "an opt-in cluster"],
        },
        new("a key rotation", OneIn: 8, draft =>
            AddProcedure(draft, $"rotate-key: {draft.ChooseOneOf(draft.Members)}")),
        new("a wiped node", OneIn: 2, WipeRemovedNodes)
        {
            IsLate = true, Fits = draft => FindRemovalSteps(draft).Any(),
        },
    ];

    private static IEnumerable<YamlMapping> FindRemovalSteps(ScenarioDraft draft) =>
        draft.File.ItemsOf("steps").OfType<YamlMapping>().Where(step => step.Find("remove-node") is not null);

    /// <summary>Wipes each node that a command removes, so that it is added again with an empty store.</summary>
    private static void WipeRemovedNodes(ScenarioDraft draft)
    {
        foreach (var removal in FindRemovalSteps(draft).ToList())
            draft.AddStep($"at: {removal.TextOf("at")}, wipe-node: {removal.TextOf("remove-node")}");
    }

    /// <summary>
    /// Returns whether the cluster has a node to spare, and no location constraint, which might name that node.
    /// </summary>
    private static bool CanRemoveNode(ScenarioDraft draft) =>
        (draft.Members.Length > 2 || draft.IsTwoNode || draft.HasRemotes)
        && !draft.Cluster.ItemsOf("constraints").Any(each => (each as YamlMapping)?.Find("location") != null);

    /// <summary>Restarts a node under maintenance. The maintenance may end before or after the node is back.</summary>
    private static void RestartUnderMaintenance(ScenarioDraft draft)
    {
        var node = draft.ChooseOneOf(draft.ChooseOneOf(draft.Nodes), draft.Members[0], "all");
        draft.AddStep($"at: 4s..8s, for: 5s..30s, maintenance: {node}");
        var downtime = draft.ChooseOneOf("100ms..3s", "3s..50s");
        draft.AddStep($"at: 8s..14s, restart: {{node: {node}, down-for: {downtime}, join-timeout: 60s}}");
    }

    /// <summary>Adds a step that starts a procedure. Its client then waits, cancels the procedure or dies.</summary>
    private static void AddProcedure(ScenarioDraft draft, string step)
    {
        var startSecond = draft.ChooseOneOf("2", "3", "6", "14");
        draft.AddStep($"at: {startSecond}s, {step}");
        // Up to 900 ms later: "6s..6900ms", for example.
        var shortlyAfterStart = $"{startSecond}s..{startSecond}900ms";
        var clientBehaviour = draft.ChooseOneOf("waits", "cancels", "dies");
        if (clientBehaviour == "dies") draft.AddStep($"at: {shortlyAfterStart}, kill-client: config");
        if (clientBehaviour == "cancels")
            draft.AddStep($"at: {shortlyAfterStart}, cancel-procedure: {draft.Members[0]}");
    }

    /// <summary>
    /// Removes a node and adds it again later. Meanwhile three members may become a pair, and a pair a single node.
    /// </summary>
    private static void RemoveNode(ScenarioDraft draft)
    {
        // The draft lists the members first, then the remote nodes. The first member is not chosen here. If there are
        // only two members and they are not configured as a pair, the second must stay too.
        // Index 2 is then that of the first remote node.
        var firstRemovableIndex = draft.Members.Length == 2 && !draft.IsTwoNode ? 2 : 1;
        var node = draft.ChooseOneOf(draft.Nodes.AsSpan(firstRemovableIndex));
        if (draft.ChooseOneOf("by a file", "by commands", "by commands") == "by commands")
        {
            AddProcedure(draft, $"for: 5s..20s, remove-node: {node}");

            // The end of the step's 'for' adds the node back. Add it once more, in case that addition was refused. If
            // it was not, this tests a repeated addition.
            draft.AddStep($"at: 36s..40s, add-node: {node}");
            if (draft.Members.Length > 2 && draft.ChooseOneOf("one", "one", "two") == "two")
                AddProcedure(draft, $"for: 5s..20s, remove-node: {draft.Members[0]}");
            return;
        }

        // The two remaining members can use two-node if each has one vote, and no device fences by a watchdog.
        var canBecomePair = draft.Members.Length == 3 && draft.Members.Contains(node)
            && draft.Members.All(each => each == node || draft.GetNodeSetting(each, "votes") is "" or "1")
            && draft.Cluster.ItemsOf("fencing").OfType<YamlMapping>()
                .All(device => device.TextOf("agent") != FencingDevice.WatchdogAgent);
        var twoNodeOption = canBecomePair ? $", two-node: {draft.ChooseOneOf("true", "true", "false")}" : "";
        draft.AddStep($"at: 3s..15s, for: 5s..20s, reconfigure: {{without: [{node}]{twoNodeOption}}}");
    }
}
