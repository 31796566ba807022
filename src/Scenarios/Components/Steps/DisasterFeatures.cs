namespace Ocf.Scenarios;

/// <summary>
/// The optional parts (features) of a generated scenario that add a disaster, and the commands that recover from it.
/// </summary>
/// <remarks>
/// A disaster follows the swarm's random faults, in whatever state those have left. It cannot come earlier: the
/// operator confirms that the lost nodes are off, which would become false if the swarm still switched machines on.
/// <para>
/// Each step is written in the YAML of a scenario file; a time such as <c>181s..200s</c> is drawn from that range. A
/// feature is chosen for about one in <c>oneIn</c> of the scenarios that it fits. <c>ChooseOneOf</c> draws an item at
/// random, so an item listed twice is twice as likely, and <c>ChooseOneOf("a", "b") == "b"</c> is a coin toss between
/// two variants.
/// </para>
/// </remarks>
internal static class DisasterFeatures
{
    public static IReadOnlyList<Feature> All { get; } =
    [
        CreateDisaster("a blackout of a pair", oneIn: 20, draft => draft.IsTwoNode, AddBlackout),
        CreateDisaster("a pair that serves by turns", oneIn: 12, draft => draft.IsTwoNode, AddAlternatingService),
        CreateDisaster("a lost majority", oneIn: 25, draft => draft.Members.Length > 1, AddLostMajority),
        CreateDisaster("a restore", oneIn: 50, _ => true, draft =>
        {
            draft.AddStep("at: 160s, backup: all");
            draft.AddStep("at: 162s, restore: all");
        }),
        CreateDisaster("a reinstalled node", oneIn: 20, draft => draft.Members.Length > 1, AddReinstallation),
        CreateDisaster("a rolled-back disk", oneIn: 20, draft => draft.Members.Length > 1, AddRollback),
        CreateDisaster("a rebuilt majority", oneIn: 30, draft => draft.Members.Length > 2, AddRebuiltMajority),
        CreateDisaster("two recoveries", oneIn: 30, draft => draft.Members.Length > 1, AddTwoRecoveries),
        CreateDisaster("a store of a former cluster", oneIn: 20, HasPlainMajority, AddStoreOfPreviousCluster) with
        {
            Excludes = [.. SwarmEndings.All, "an added quorum rule", "an upgrade", "an upgrade by clean restarts"],
        },
    ];

    /// <summary>Creates a feature that decides how a run ends, and so excludes all other such features.</summary>
    public static Feature CreateDisaster(
        string name, int oneIn, Func<ScenarioDraft, bool> fits, Action<ScenarioDraft> add) =>
        new(name, oneIn, add)
        {
            IsLate = true, Fits = draft => draft.MayChooseFaults && fits(draft), Excludes = SwarmEndings.All,
        };

    /// <summary>Powers off both nodes of a pair. One returns alone, and the operator confirms its peer off.</summary>
    private static void AddBlackout(ScenarioDraft draft)
    {
        var survivor = draft.ChooseOneOf(draft.Members);
        var peer = draft.Members.First(each => each != survivor);
        var survivorFencesPeer = draft.ChooseOneOf("waits", "fences") == "fences";
        if (survivorFencesPeer) draft.AddStep("at: 150s, reconfigure: {wait-for-all: false}");
        draft.AddStep("at: 160s, power-off: all");
        draft.AddStep($"at: 161s, power-on: {survivor}");
        draft.AddStep($"at: 180s, fence-confirm: {{node: {peer}, without-quorum: true}}");
        draft.AddStep("at: 181s..200s, power-on: all");
    }

    /// <summary>Lets each node of a pair serve alone in turn. The first one then boots before its link is up.</summary>
    private static void AddAlternatingService(ScenarioDraft draft)
    {
        var first = draft.ChooseOneOf(draft.Members);
        var second = draft.Members.First(each => each != first);
        draft.AddStep($"at: 140s, power-off: {second}");
        draft.AddStep("at: 175s, power-off: all");
        draft.AddStep($"at: 176s, power-on: {second}");
        draft.AddStep($"at: 195s, fence-confirm: {{node: {first}, without-quorum: true}}");
        draft.AddStep($"at: 205s, for: 5s..25s, unplug: {first}");
        draft.AddStep("at: 205s, power-on: all");
        draft.AddStep("at: 240s, power-on: all");
    }

    /// <summary>
    /// Reinstalls a node. Its peers may restart meanwhile, and then know its last incarnation only from their disks.
    /// </summary>
    private static void AddReinstallation(ScenarioDraft draft)
    {
        var node = draft.ChooseOneOf(draft.Members);
        draft.AddStep("at: 120s, power-on: all");
        // The node's clock is wrong too, most often behind.
        draft.AddStep(
            $"at: 159s, clock-jump: {{node: {node}, by: \"{draft.ChooseOneOf("-2h", "-2h", "-900d", "1d")}\"}}");
        draft.AddStep($"at: 160s, disk: {{node: {node}, how: reinstalled, takes: 1s..20s}}");
        var doPeersRestart = draft.ChooseOneOf("run", "restart") == "restart";
        if (doPeersRestart)
            draft.AddStep($"at: 160s..170s, kill: {{node: {FormatList(draft.Members.Except([node]))}, down-for: 1s}}");
    }

    /// <summary>
    /// Rolls a node's disk back to a snapshot. A restart in between creates views that the snapshot lacks.
    /// </summary>
    private static void AddRollback(ScenarioDraft draft)
    {
        var node = draft.ChooseOneOf(draft.Members);
        var isDuringWorkload = draft.ChooseOneOf("while clients work", "later") != "later";
        var (restartSecond, rollbackSecond) = isDuringWorkload ? (6, 15) : (141, 180);
        draft.AddStep($"at: 2s..{restartSecond - 1}s, disk: {{node: {node}, how: snapshot}}");
        if (isDuringWorkload)
            draft.AddWorkload(
                $"id: regrouping, kind: quorum-members, clients: 24, keys: 12, until: {ScenarioDraft.WorkloadEnd}");

        // The restarted node is the rolled-back one at least half of the time.
        var restarted = draft.ChooseOneOf(node, draft.ChooseOneOf(draft.Members));
        draft.AddStep($"at: {restartSecond}s, kill: {{node: {restarted}, down-for: 100ms}}");
        draft.AddStep($"at: {rollbackSecond}s, disk: {{node: {node}, how: rolled-back, takes: 1s..10s}}");
        draft.AddStep(
            $"at: {rollbackSecond}s..{rollbackSecond + 10}s, kill: {{node: {draft.ChooseOneOf(draft.Members)}, "
            + $"down-for: 1s..10s}}");
    }

    /// <summary>Replaces a majority of the machines. The new ones start before their uplink works.</summary>
    private static void AddRebuiltMajority(ScenarioDraft draft)
    {
        var survivor = draft.ChooseOneOf(draft.Members);
        var lost = draft.Members.Where(each => each != survivor).Take(draft.Members.Length / 2 + 1).ToArray();
        var how = draft.ChooseOneOf("replaced", "reinstalled");
        if (how == "reinstalled") draft.AddStep("at: 145s, edit: property set initial-cluster-state=existing");
        draft.AddStep($"at: 160s, power-off: {FormatList(lost)}");
        draft.AddStep($"at: 160s, for: 50s, partition: [{FormatList(lost)}, {FormatList(draft.Nodes.Except(lost))}]");
        draft.AddStep($"at: 161s..180s, disk: {{node: {FormatList(lost)}, how: {how}}}");
    }

    /// <summary>
    /// Returns whether quorum is a plain majority, so that no single node has quorum or runs anything alone: there are
    /// at least three nodes, all of them members, and no quorum rules, tickets, vote settings or zones.
    /// </summary>
    private static bool HasPlainMajority(ScenarioDraft draft) =>
        draft.Members.Length > 2 && draft.Nodes.Count() == draft.Members.Length && !QuorumRuleFeatures.HasRule(draft)
        && draft.Cluster.Find("tickets") is null
        && draft.Members
            .All(node => draft.GetNodeSetting(node, "votes") == "" && draft.GetNodeSetting(node, "zone") == "");

    /// <summary>
    /// Reinstalls all nodes but one, so that they found another cluster. The remaining node then returns with its old
    /// store, and is wiped.
    /// </summary>
    private static void AddStoreOfPreviousCluster(ScenarioDraft draft)
    {
        var nodeWithOldStore = draft.ChooseOneOf(draft.Members);
        draft.AddStep("at: 160s, power-off: all");
        draft.AddStep($"at: 160s, for: 80s, unplug: {nodeWithOldStore}");
        draft.AddStep(
            $"at: 161s, disk: {{node: {FormatList(draft.Members.Except([nodeWithOldStore]))}, how: reinstalled}}");
        draft.AddStep("at: 195s, power-on: all");
        draft.AddStep($"at: 255s, disk: {{node: {nodeWithOldStore}, how: reinstalled}}");
    }

    /// <summary>
    /// Recovers the cluster on one survivor, and again on a second that knows nothing of the first. The first then
    /// returns, and the operator resolves the conflict.
    /// </summary>
    private static void AddTwoRecoveries(ScenarioDraft draft)
    {
        var firstSurvivor = draft.ChooseOneOf(draft.Members);
        var secondSurvivor = draft.ChooseOneOf([.. draft.Members.Except([firstSurvivor])]);
        foreach (var (startSecond, survivor) in new[] { (160, firstSurvivor), (195, secondSurvivor) })
        {
            draft.AddStep($"at: {startSecond}s, power-off: all");
            draft.AddStep($"at: {startSecond + 1}s, power-on: {survivor}");
            draft.AddStep($"at: {startSecond + 20}s, recover: {survivor}");
        }

        draft.AddStep("at: 225s..235s, power-on: all");
        draft.AddStep("at: 258s, backup: all");
        var resolvesByRestore = draft.ChooseOneOf("restore", "wipe") == "restore";
        if (resolvesByRestore)
        {
            draft.AddStep("at: 260s, restore: all");
            return;
        }

        var others = FormatList(draft.Members.Except([secondSurvivor]));

        // At 190 s only the first survivor runs, so this edit is missing from the second survivor's history.
        draft.AddStep("at: 190s, edit: property set batch-limit=3");

        // If the second survivor has quorum, the operator replaces the disks of all other members. If it has none, for
        // example because its recovery was refused, the others may be serving, so the operator restores the backup.
        draft.AddStep($"when: 'not quorate({secondSurvivor})', from: 260s, until: 261s, restore: all");
        draft.AddStep(
            $"when: 'quorate({secondSurvivor})', from: 259s, until: 260s, disk: {{node: {others}, how: replaced}}");
    }

    public static string FormatList(IEnumerable<string> nodes) => $"[{string.Join(", ", nodes)}]";

    /// <summary>
    /// Powers off a majority, and recovers the cluster on a survivor. The lost nodes return afterwards.
    /// </summary>
    private static void AddLostMajority(ScenarioDraft draft)
    {
        var survivor = draft.ChooseOneOf(draft.Members);
        var lostMajority = draft.Members.Where(each => each != survivor).Take(draft.Members.Length / 2 + 1);
        var lostList = FormatList(lostMajority);
        draft.AddStep("at: 160s, power-off: all");
        draft.AddStep($"at: 161s, power-on: {FormatList(draft.Nodes.Except(lostMajority))}");
        draft.AddStep($"at: 190s, for: 30s, recover: {survivor}");
        draft.AddStep($"at: 191s..220s, power-on: {lostList}");
        draft.AddStep("at: 245s, for: 15s, chaos: {mean-gap: 4s, mix: [crash, kill, partition, pause]}");
    }
}
