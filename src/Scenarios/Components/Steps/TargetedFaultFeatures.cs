namespace Ocf.Scenarios;

/// <summary>
/// The swarm features that inject crashes, network cuts and stalls within milliseconds of a <see cref="Transition"/>.
/// A transition is a critical moment on a node, such as a new view, a vote or a commit.
/// </summary>
/// <remarks>
/// Each feature adds steps, written in YAML, to the draft of a generated scenario. For example, the step
/// <c>when: 'at_view(any)', from: 4s, until: 38s, after: 0ms..5ms, kill: …</c> waits from second 4 to second 38 for any
/// node to install a view, and kills a daemon up to 5 ms later.
/// </remarks>
internal static class TargetedFaultFeatures
{
    /// <summary>
    /// The feature that excludes these faults, because a node that drops out of the view with its resources running
    /// must be fenced.
    /// </summary>
    private const string NoFencingFeature = "failover without fencing";

    /// <summary>
    /// The second by which the swarm's random faults and their effects are over. A later fault belongs to a disaster,
    /// which is a failure that an operator must repair.
    /// </summary>
    private const int SwarmEndSecond = 100;

    /// <summary>
    /// The faults to choose from. <c>$node</c> is the node on which the transition occurred. Each fault ends within six
    /// seconds, so that it is over before the swarm is.
    /// </summary>
    private static readonly string[] Faults =
    [
        "crash: {node: $node, down-for: 50ms..3s}",
        "crash: {node: $node, down-for: 50ms..500ms, boots-in: 100ms..1s}",
        "crash: {node: any, down-for: 50ms..3s}",
        "crash: {node: all, down-for: 100ms..3s}",
        "kill: {node: $node, down-for: 10ms..2s}",
        "kill: {node: all, down-for: 10ms..2s}",
        "for: 500ms..6s, unplug: $node",
        "for: 500ms..6s, drop: {from: $node, to: all}",
        "for: 500ms..6s, drop: {from: all, to: $node}",
        "for: 500ms..6s, drop: {from: $node, to: any}",
        "for: 100ms..6s, pause: $node",
        "for: 100ms..6s, pause: any",
        "for: 100ms..6s, disk: {node: $node, how: stall}",
        "for: 100ms..6s, disk: {node: any, how: stall}",
    ];

    private static readonly Transition[] AgreementTransitions = [Transition.View, Transition.Vote, Transition.Commit];

    public static IReadOnlyList<Feature> All { get; } =
    [
        CreateFeature("faults at transitions", oneIn: 2, AddFaultsDuringSwarm),
        CreateFeature("faults during the founding", oneIn: 8, draft =>
            AddFaultAfterTransition(draft, AgreementTransitions, "0ms..300ms", "3s")),
        CreateFeature("faults during a procedure", oneIn: 2, AddFaultsDuringProcedures) with
        {
            Fits = draft => draft.MayChooseFaults && GetProcedureStartSeconds(draft).Any(),
        },
        CreateFeature("faults during a recovery", oneIn: 2, AddFaultsDuringRepairs) with
        {
            Fits = draft => draft.MayChooseFaults && GetRepairStartSeconds(draft).Any(),
            Excludes =
                [NoFencingFeature, "a node stays degraded", "a core returns", "a node that never starts",
                    "a removed node"],
        },
    ];

    private static Feature CreateFeature(string name, int oneIn, Action<ScenarioDraft> add) =>
        new(name, oneIn, add) { IsLate = true, Fits = draft => draft.MayChooseFaults, Excludes = [NoFencingFeature] };

    /// <summary>
    /// Adds three faults during the swarm. Each causes further transitions, which the later ones target.
    /// </summary>
    private static void AddFaultsDuringSwarm(ScenarioDraft draft)
    {
        // The scenario's own transitions are listed twice, which doubles their chance of being chosen.
        Transition[] candidates = [.. AgreementTransitions, Transition.Fencing, .. GetScenarioTransitions(draft),
            .. GetScenarioTransitions(draft)];
        foreach (var from in (string[])["0s..8s", "4s..20s", "12s..30s"])
            AddFaultAfterTransition(draft, candidates, from, "38s");
    }

    /// <summary>
    /// Adds faults at the steps of a procedure, which is the removal of a node or the rotation of the cluster's key.
    /// Each step of a procedure is a commit, a leave, a view or a revision.
    /// </summary>
    private static void AddFaultsDuringProcedures(ScenarioDraft draft)
    {
        Transition[] steps = [Transition.Commit, Transition.Detach, Transition.View, Transition.Change];
        foreach (var startSecond in GetProcedureStartSeconds(draft).ToList())
        {
            string[] startWindows =
            [
                // Within 200 ms of the start: "6s..6200ms", for example.
                $"{startSecond}s..{startSecond}200ms",
                $"{startSecond}s..{startSecond + 3}s",
                $"{startSecond + 5}s..{startSecond + 20}s",
            ];
            foreach (var from in startWindows) AddFaultAfterTransition(draft, steps, from, "38s");
        }
    }

    /// <summary>
    /// Returns the seconds at which an operator begins a procedure. Procedures from second 18 on are left out, because
    /// the last fault may begin to wait for its transition 20 seconds later, and no fault may begin after second 38.
    /// </summary>
    private static IEnumerable<int> GetProcedureStartSeconds(ScenarioDraft draft) =>
        from step in draft.File.ItemsOf("steps").OfType<YamlMapping>()
        where (step.Find("remove-node") ?? step.Find("rotate-key")) is not null
        let startSecond = ParseStartSecond(step)
        where startSecond is > 0 and < 18
        select startSecond;

    /// <summary>Returns the first number of a step's time, such as 5 for <c>5s..9s</c>; zero if it has none.</summary>
    private static int ParseStartSecond(YamlMapping step) =>
        int.TryParse(step.TextOf("at").Split('s')[0], out var second) ? second : 0;

    private static void AddFaultsDuringRepairs(ScenarioDraft draft)
    {
        foreach (var startSecond in GetRepairStartSeconds(draft).ToList())
            AddFaultAfterTransition(draft, [.. AgreementTransitions, Transition.Change],
                draft.ChooseOneOf($"{startSecond}s", $"{startSecond}s..{startSecond + 3}s"), $"{startSecond + 8}s");
    }

    /// <summary>
    /// Adds a fault shortly after one of the transitions, if that occurs between <paramref name="from"/> and
    /// <paramref name="until"/>. The three delays match the time of a packet, a disk sync and a protocol round.
    /// </summary>
    private static void AddFaultAfterTransition(
        ScenarioDraft draft, Transition[] transitions, string from, string until)
    {
        var transition = draft.ChooseOneOf([.. transitions.Select(each => each.Name)]);
        var node = draft.ChooseOneOf("any", "any", draft.ChooseOneOf(draft.Members));
        var after = draft.ChooseOneOf("0ms..1ms", "0ms..5ms", "0ms..25ms");
        draft.AddStep(
            $"when: '{transition}({node})', from: {from}, until: {until}, after: {after}, {draft.ChooseOneOf(Faults)}");
    }

    /// <summary>Returns the transitions that this scenario causes in addition to those of every scenario.</summary>
    private static IEnumerable<Transition> GetScenarioTransitions(ScenarioDraft draft)
    {
        // Search the scenario's YAML for the steps and settings that lead to each transition.
        var scenarioYaml = YamlWriter.Write(draft.File);
        if (MentionsAny("reconfigure", "set-parameter", "edit:")) yield return Transition.Change;
        if (MentionsAny("promotable")) yield return Transition.Promotion;
        if (MentionsAny("dlm-locks", "fence_watchdog", "fence_poison_pill", "arbiters")) yield return Transition.Grant;
        if (MentionsAny("restart:", "cluster-stop", "without:")) yield return Transition.Detach;

        bool MentionsAny(params string[] words) =>
            words.Any(word => scenarioYaml.Contains(word, StringComparison.Ordinal));
    }

    /// <summary>The seconds at which an operator repairs a disaster.</summary>
    private static IEnumerable<int> GetRepairStartSeconds(ScenarioDraft draft) =>
        from step in draft.File.ItemsOf("steps").OfType<YamlMapping>()
        where (step.Find("recover") ?? step.Find("restore") ?? step.Find("fence-confirm")) is not null
            || (step.Find("disk") as YamlMapping)?.TextOf("how") is "reinstalled" or "rolled-back" or "replaced"
        let startSecond = ParseStartSecond(step)
        where startSecond > SwarmEndSecond
        select startSecond;
}
