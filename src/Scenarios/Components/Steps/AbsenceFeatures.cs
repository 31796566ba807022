using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// The swarm features in which a node is unreachable for a long time. Meanwhile something changes on which the others
/// rely to conclude that the node is harmless: a fence device, a command, or what its peers remember. These steps run
/// after the swarm's faults, which would otherwise end the absence early.
/// </summary>
/// <remarks>
/// <c>g1</c> is a resource group of the generated cluster, <c>db</c> a replicated database, and <c>sited</c> a resource
/// that needs the ticket <c>site</c>. <c>ChooseOneOf</c> draws at random, so an item listed twice is twice as likely.
/// </remarks>
internal static class AbsenceFeatures
{
    public static IReadOnlyList<Feature> All { get; } =
    [
        CreateAbsenceFeature("a missed change of a watchdog", oneIn: 6, HasWatchdog, AddMissedWatchdogChange),
        CreateAbsenceFeature("a crash loop", oneIn: 8, HasWatchdog, AddCrashLoop),
        CreateAbsenceFeature(
            "a return with an old file", oneIn: 5, draft => HasWatchdog(draft) && !draft.IsTwoNode,
            AddReturnWithOldFile, excludes: "a pair"),
        CreateAbsenceFeature(
            "a hang that cannot be fenced", oneIn: 8, draft => draft.Members.Length > 2, AddHang, excludes: "a pair"),
        CreateAbsenceFeature("a missed command", oneIn: 12, _ => true, AddMissedCommand),
        CreateAbsenceFeature("work on the network", oneIn: 10, _ => true, AddNetworkMaintenance),
        CreateAbsenceFeature(
            "an outdated coordinator", oneIn: 4, CanHaveOutdatedCoordinator, AddOutdatedCoordinator,
            excludes: "a pair"),
        CreateAbsenceFeature(
            "a missed attribute", oneIn: 16, draft => draft.IsTwoNode && !HasWatchdog(draft), AddMissedAttribute),
    ];

    /// <summary>
    /// Creates a feature for clusters of at least two members, which first powers all nodes on again. It is never
    /// combined with the features that <c>Excludes</c> names.
    /// </summary>
    /// <param name="name">The feature's name, by which other features exclude it.</param>
    /// <param name="oneIn">The feature is drawn with a chance of one in this number.</param>
    /// <param name="fits">Whether the generated cluster is suitable.</param>
    /// <param name="add">Adds the feature's steps.</param>
    /// <param name="excludes">The names of further features to exclude.</param>
    private static Feature CreateAbsenceFeature(
        string name, int oneIn, Func<ScenarioDraft, bool> fits, Action<ScenarioDraft> add, params string[] excludes) =>
        DisasterFeatures.CreateDisaster(name, oneIn, draft => draft.Members.Length > 1 && fits(draft), draft =>
        {
            draft.AddStep("at: 120s, power-on: all");
            add(draft);
        }) with
        {
            Excludes = [.. SwarmEndings.All, "a last split", "successive losses", "no fencing", .. excludes],
        };

    private static IEnumerable<YamlMapping> GetFenceDevices(ScenarioDraft draft) =>
        draft.Cluster.ItemsOf("fencing").OfType<YamlMapping>();

    private static bool IsWatchdog(YamlMapping device) =>
        device.TextOf("agent") is FencingDevice.WatchdogAgent or FencingDevice.PoisonPillAgent;

    private static bool HasWatchdog(ScenarioDraft draft) => FindWatchdogId(draft) != "";

    /// <summary>The id of a device that resets by a watchdog; empty if there is none.</summary>
    private static string FindWatchdogId(ScenarioDraft draft) =>
        GetFenceDevices(draft).FirstOrDefault(IsWatchdog)?.TextOf("id") ?? "";

    /// <summary>
    /// Freezes the daemon from 160 s on, for longer than any wait before a fencing, and fails all fence devices other
    /// than watchdogs.
    /// </summary>
    private static void FreezeUnfenceableNode(ScenarioDraft draft, string node)
    {
        draft.AddStep($"at: 160s, for: 110s, pause: {node}");
        foreach (var device in GetFenceDevices(draft).Where(each => !IsWatchdog(each)))
            draft.AddStep($"at: 160s, for: 110s, fail-device: {{device: {device.TextOf("id")}}}");
        draft.AddStep("at: 275s, power-on: all");
    }

    /// <summary>
    /// Makes a node miss the removal of its own attribute. The resource <c>permitted</c> may run only on nodes with the
    /// attribute <c>ready</c>, and prefers the peer. The survivor's attribute is removed just as its disk stalls, and
    /// the peer is then powered off. The survivor must not start the resource.
    /// </summary>
    private static void AddMissedAttribute(ScenarioDraft draft)
    {
        var survivor = draft.Members[0];
        var peer = draft.Members[1];
        draft.Add("resources", $"id: permitted, agent: 'ocf:heartbeat:Dummy', prefer: {{{peer}: 100}}");
        draft.Add("constraints", "location: permitted if not_defined ready, score: -INFINITY");
        draft.AddStep($"at: 145s, attribute: {{node: {peer}, name: ready}}");
        draft.AddStep($"at: 148s, for: 2s, attribute: {{node: {survivor}, name: ready, dampen: 1ms}}");
        draft.AddStep($"at: 150s, for: 5s, disk: {{node: {survivor}, how: stall}}");
        draft.AddStep($"at: 150500ms, for: 30s, power-off: {peer}");
        draft.AddStep("at: 210s, power-on: all");
    }

    /// <summary>Freezes the node that runs <c>g1</c>, and restarts the others while they wait to fence it.</summary>
    private static void AddHang(ScenarioDraft draft)
    {
        // Prefer the first member, but let any member be drawn.
        var node = draft.ChooseOneOf(draft.Members[0], draft.ChooseOneOf(draft.Members));
        var others = DisasterFeatures.FormatList(draft.Members.Except([node]));
        draft.AddStep($"at: 135s, move: {{resource: g1, to: {node}}}");
        FreezeUnfenceableNode(draft, node);
        draft.AddStep("at: 275s, unmove: g1");
        draft.AddStep($"at: 165s..190s, {draft.ChooseOneOf("kill", "crash")}: {{node: {others}, down-for: 100ms..3s}}");
    }

    /// <summary>
    /// Temporarily gives the watchdog a longer timeout, or no targets. Freezes the node that runs <c>g1</c> before that
    /// change is undone, so that its watchdog keeps the temporary settings while the others have the original ones.
    /// </summary>
    private static void AddMissedWatchdogChange(ScenarioDraft draft)
    {
        var change = "timeout: 300s";

        // A watchdog without targets needs a second device to fence the nodes. A pair does not get that variant,
        // because its fencing delays would not decide a race between two kinds of device.
        if (!draft.IsTwoNode && GetFenceDevices(draft).Count() == 1 && draft.ChooseOneOf("longer", "none") == "none")
        {
            draft.Add("fencing", "id: spare, agent: 'sim:power-switch'");
            change = "targets: []";
        }

        draft.AddStep(
            $"at: 145s, for: 16s..20s, reconfigure: {{fencing: [{{id: {FindWatchdogId(draft)}, {change}}}]}}");
        FreezeUnfenceableNode(draft, "owner(g1)");
    }

    /// <summary>
    /// Disarms fencing for network maintenance and arms it again. The cables may be unplugged too early, or for too
    /// long.
    /// </summary>
    private static void AddNetworkMaintenance(ScenarioDraft draft)
    {
        draft.AddStep("at: 145s, for: 60s, edit: property set fencing-disarmed=true");
        draft.AddStep(
            $"at: {draft.ChooseOneOf("145s..147s", "160s", "160s", "205s..207s")}, for: "
            + $"{draft.ChooseOneOf("30s", "60s")}, "
            + $"unplug: {draft.ChooseOneOf("all", "any")}");
        draft.AddStep("at: 275s, power-on: all");
    }

    /// <summary>
    /// Disconnects a node from the network, and perhaps from its shared disk, and kills its daemon repeatedly.
    /// </summary>
    private static void AddCrashLoop(ScenarioDraft draft)
    {
        // Prefer the first member, but let any member be drawn.
        var node = draft.ChooseOneOf(draft.Members[0], draft.ChooseOneOf(draft.Members));
        draft.AddStep($"at: 160s, for: 50s, unplug: {node}");
        var losesSharedDisk = draft.ChooseOneOf("reads", "fails", "fails") == "fails";
        if (losesSharedDisk
            && GetFenceDevices(draft)
                .FirstOrDefault(each => each.TextOf("agent") == FencingDevice.PoisonPillAgent) is { } pill)
            draft.AddStep($"at: 160s, for: 50s, fail-device: {{device: {pill.TextOf("id")}, from: {node}}}");
        var repetition =
            draft.ChooseOneOf("every: 250ms, times: 160", "every: 250ms, times: 160", "every: 4s, times: 10");
        draft.AddStep($"at: 160s, {repetition}, kill: {{node: {node}, down-for: 150ms}}");
        draft.AddStep("at: 215s, power-on: all");
    }

    /// <summary>
    /// Lets a node return with an old cluster file just after the others have restarted, and then permanently
    /// disconnects one of those.
    /// </summary>
    private static void AddReturnWithOldFile(ScenarioDraft draft)
    {
        var absent = draft.ChooseOneOf(draft.Members);
        string[] others = [.. draft.Members.Except([absent])];
        var lost = draft.ChooseOneOf(others);
        draft.AddStep($"at: 140s, leave: {absent}");
        // Any edit will do: it only makes the absent node's cluster file outdated.
        draft.AddStep("at: 150s, edit: property set batch-limit=3");
        draft.AddStep($"at: 160s, kill: {{node: {DisasterFeatures.FormatList(others)}, down-for: 1s}}");
        draft.AddStep($"at: 161s, restart: {absent}");
        // Unplug the node within 5 ms after the condition at_vote becomes true for it.
        // The condition at_vote holds in the moment in which the node takes part in a vote for a new view.
        draft.AddStep($"when: 'at_vote({lost})', from: 161s, until: 180s, after: 0ms..5ms, unplug: {lost}");
    }

    /// <summary>
    /// Returns whether the cluster has a database whose standby keeps running without quorum, and so could be promoted
    /// as soon as quorum returns.
    /// </summary>
    private static bool HasFrozenDatabase(ScenarioDraft draft) =>
        draft.HasResource("db") && draft.GetSetting("properties", "no-quorum-policy") == "freeze";

    private static bool CanHaveOutdatedCoordinator(ScenarioDraft draft) => draft.Members.Length > 2
        && !GetFenceDevices(draft).Any(IsWatchdog) && (draft.HasResource("sited") || HasFrozenDatabase(draft));

    /// <summary>
    /// Cuts off the first member while it cannot be fenced, so that it misses the revocation of a ticket or the writes
    /// of a database. The other members restart just as the first one returns. The first member therefore becomes their
    /// coordinator before its copy of the replicated state is current.
    /// </summary>
    private static void AddOutdatedCoordinator(ScenarioDraft draft)
    {
        var absent = draft.Members[0];
        var secondMember = draft.Members[1];
        var restarted = draft.Members[1..];
        foreach (var device in GetFenceDevices(draft))
            draft.AddStep($"at: 149s, for: 25s, fail-device: {{device: {device.TextOf("id")}}}");
        draft.AddStep($"at: 150s, for: 20s, partition: [[{absent}], {DisasterFeatures.FormatList(draft.Nodes[1..])}]");
        if (draft.HasResource("sited"))
            draft.AddStep($"at: 140s, for: 17s, grant: {{ticket: site, node: {secondMember}}}");
        if (HasFrozenDatabase(draft))
        {
            // Make the second member the primary, and let it leave while the first member is cut off. The database is
            // banned from the remaining members, so only the first member's outdated copy could be promoted.
            restarted = restarted[1..];
            draft.AddStep($"at: 130s, for: 10s, move: {{resource: db, to: {secondMember}}}");
            draft.AddStep($"at: 142s, for: 60s, ban: {{resource: db, node: {DisasterFeatures.FormatList(restarted)}}}");
            draft.AddStep($"at: 161s, for: 40s, leave: {secondMember}");
        }

        draft.AddStep($"at: 168s, kill: {{node: {DisasterFeatures.FormatList(restarted)}, down-for: 4s}}");
        draft.AddStep("at: 210s, power-on: all");
    }

    /// <summary>
    /// Powers off a minority, so that it misses a command. The other members are the holders, which store the command.
    /// If there are at least two holders, one of them then loses its copy, because its disk is replaced or rolled back.
    /// The minority returns, and the remaining holders are powered off just when it has quorum again.
    /// </summary>
    private static void AddMissedCommand(ScenarioDraft draft)
    {
        var first = draft.ChooseOneOf(draft.Members);
        string[] nodes = [first, .. draft.Members.Except([first])];
        var absent = nodes[..Math.Max(1, (nodes.Length - 1) / 2)];
        var holders = nodes[absent.Length..];

        // The holders are powered off as soon as this node has quorum.
        var awaitedNode = first;
        draft.AddStep($"at: 150s, power-off: {DisasterFeatures.FormatList(absent)}");
        draft.AddStep("at: 165s, config: {disable: g1}");
        if (holders is [var nodeLosingItsCopy, _, ..])
        {
            var how = draft.ChooseOneOf("replaced", "rolled-back");
            if (how == "rolled-back")
            {
                // Snapshot the disk before the command, so that the rollback below loses the command.
                draft.AddStep($"at: 135s, disk: {{node: {nodeLosingItsCopy}, how: snapshot}}");
                draft.AddStep($"at: 136s, kill: {{node: {nodeLosingItsCopy}, down-for: 100ms}}");

                // Without the other holders, only the minority can detect that the store was rolled back.
                if (draft.ChooseOneOf("stay", "lost") == "lost")
                    draft.AddStep($"at: 170s, power-off: {DisasterFeatures.FormatList(holders[1..])}");
            }

            draft.AddStep($"at: 170s, disk: {{node: {nodeLosingItsCopy}, how: {how}, takes: 2s}}");
            holders = holders[1..];
            awaitedNode = nodeLosingItsCopy;
        }

        draft.AddStep($"at: 180s, power-on: {DisasterFeatures.FormatList(absent)}");
        draft.AddStep(
            $"when: 'quorate({awaitedNode})', from: 180s, until: 200s, after: {draft.ChooseOneOf("0ms", "0ms..5ms")}, "
            + $"power-off: {DisasterFeatures.FormatList(holders)}");
        draft.AddStep("at: 230s, power-on: all");
        draft.AddStep("at: 250s, config: {enable: g1}");
    }
}
