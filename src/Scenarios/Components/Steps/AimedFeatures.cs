namespace Ocf.Scenarios;

/// <summary>
/// The swarm features that inject crashes, network cuts and stalls within milliseconds of a <see cref="Transition"/>.
/// </summary>
internal static class AimedFeatures
{
    /// <summary>
    /// The feature that excludes these faults, because a node that drops out of the view with its resources running
    /// must be fenced.
    /// </summary>
    private const string Unfenced = "failover without fencing";

    /// <summary>Disasters begin after this second of a run, when the swarm and its effects are over.</summary>
    private const int Calm = 100;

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

    private static readonly Transition[] Agreements = [Transition.View, Transition.Vote, Transition.Commit];

    public static IReadOnlyList<Feature> All { get; } =
    [
        Aimed("faults at transitions", oneIn: 2, AimInSwarm),
        Aimed("faults during the founding", oneIn: 8, draft => Aim(draft, Agreements, "0ms..300ms", "3s")),
        Aimed("faults during a procedure", oneIn: 2, AimAtProcedures) with
        {
            Fits = draft => draft.ChoosesFaults && Procedures(draft).Any(),
        },
        Aimed("faults during a recovery", oneIn: 2, AimAtRepairs) with
        {
            Fits = draft => draft.ChoosesFaults && Repairs(draft).Any(),
            Excludes =
                [Unfenced, "a node stays degraded", "a core returns", "a node that never starts", "a removed node"],
        },
    ];

    private static Feature Aimed(string name, int oneIn, Action<Draft> add) =>
        new(name, oneIn, add) { IsLate = true, Fits = draft => draft.ChoosesFaults, Excludes = [Unfenced] };

    /// <summary>
    /// Adds three faults during the swarm. Each causes further transitions, which the later ones target.
    /// </summary>
    private static void AimInSwarm(Draft draft)
    {
        // The scenario's own transitions are listed twice, which doubles their chance of being chosen.
        Transition[] likely = [.. Agreements, Transition.Fencing, .. CausedBy(draft), .. CausedBy(draft)];
        foreach (var from in (string[])["0s..8s", "4s..20s", "12s..30s"]) Aim(draft, likely, from, "38s");
    }

    /// <summary>
    /// Adds faults at the steps of a procedure, each of which is a commit, a leave, a view or a revision.
    /// </summary>
    private static void AimAtProcedures(Draft draft)
    {
        Transition[] steps = [Transition.Commit, Transition.Detach, Transition.View, Transition.Change];
        foreach (var at in Procedures(draft).ToList())
            foreach (var from in (string[])[$"{at}s..{at}200ms", $"{at}s..{at + 3}s", $"{at + 5}s..{at + 20}s"])
                Aim(draft, steps, from, "38s");
    }

    /// <summary>
    /// Returns the seconds at which an operator begins a procedure, if that is early enough for the last fault, 20
    /// seconds later, to begin before second 38.
    /// </summary>
    private static IEnumerable<int> Procedures(Draft draft) =>
        from step in draft.File.ItemsOf("steps").OfType<YamlMapping>()
        where (step.Find("remove-node") ?? step.Find("rotate-key")) is not null
        let at = int.TryParse(step.TextOf("at").Split('s')[0], out var second) ? second : 0
        where at is > 0 and < 18
        select at;

    private static void AimAtRepairs(Draft draft)
    {
        foreach (var at in Repairs(draft).ToList())
            Aim(draft, [.. Agreements, Transition.Change], draft.OneOf($"{at}s", $"{at}s..{at + 3}s"), $"{at + 8}s");
    }

    /// <summary>
    /// Adds a fault shortly after one of the transitions. The delays match a packet (under a millisecond), a disk sync
    /// (a few) and a protocol round (somewhat more).
    /// </summary>
    private static void Aim(Draft draft, Transition[] transitions, string from, string until)
    {
        var transition = draft.OneOf([.. transitions.Select(each => each.Name)]);
        var node = draft.OneOf("any", "any", draft.OneOf(draft.Members));
        var after = draft.OneOf("0ms..1ms", "0ms..5ms", "0ms..25ms");
        draft.AddStep(
            $"when: '{transition}({node})', from: {from}, until: {until}, after: {after}, {draft.OneOf(Faults)}");
    }

    /// <summary>Returns the transitions that this scenario causes in addition to those of every scenario.</summary>
    private static IEnumerable<Transition> CausedBy(Draft draft)
    {
        var text = YamlWriter.Write(draft.File);
        if (Has("reconfigure", "set-parameter", "edit:")) yield return Transition.Change;
        if (Has("promotable")) yield return Transition.Promotion;
        if (Has("dlm-locks", "fence_watchdog", "fence_poison_pill", "arbiters")) yield return Transition.Grant;
        if (Has("restart:", "cluster-stop", "without:")) yield return Transition.Detach;

        bool Has(params string[] words) => words.Any(word => text.Contains(word, StringComparison.Ordinal));
    }

    /// <summary>The seconds at which an operator repairs a disaster.</summary>
    private static IEnumerable<int> Repairs(Draft draft) =>
        from step in draft.File.ItemsOf("steps").OfType<YamlMapping>()
        where (step.Find("recover") ?? step.Find("restore") ?? step.Find("fence-confirm")) is not null
            || (step.Find("disk") as YamlMapping)?.TextOf("how") is "reinstalled" or "rolled-back" or "replaced"
        let at = int.TryParse(step.TextOf("at").Split('s')[0], out var second) ? second : 0
        where at > Calm
        select at;
}
