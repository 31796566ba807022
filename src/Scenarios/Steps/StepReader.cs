namespace Ocf.Scenarios;

/// <summary>Parses and validates the steps of a scenario, with their triggers and repetitions.</summary>
/// <remarks>
/// A step is a YAML mapping such as <c>{ at: 5s, crash: n1, for: 10s }</c>. It has one verb (<c>crash</c>), a trigger
/// that says when it runs (<c>at</c>, <c>after</c> or <c>when</c>), and optionally keys that make it repeat.
/// Errors are reported to the context, and parsing continues.
/// </remarks>
internal sealed class StepReader(ScenarioReadContext context)
{
    /// <summary>Every key that a step can have beside its verb.</summary>
    public static readonly string[] Keys =
        ["id", "note", "at", "after", "when", "from", "until", "every", "during", "for", "times", "once", "chance"];

    /// <summary>
    /// Collects the step ids in file order. This happens before anything else is parsed, because conditions may refer
    /// to later steps.
    /// </summary>
    public static IReadOnlyList<string> CollectIds(ValueReader values, YamlNode? steps)
    {
        var ids = new List<string>();
        foreach (var item in (steps as YamlSequence)?.Items ?? [])
        {
            var id = (item as YamlMapping)?.Find("id") as YamlScalar;
            ids.Add(id?.Value ?? "");
            if (id is null) continue;
            if (Names.CheckReferable(id.Value, "step's id") is { } error)
                values.Diagnostics.Error(id.Place, Codes.BadName, error);
            var isDuplicate = ids.IndexOf(id.Value) < ids.Count - 1;
            if (isDuplicate)
                values.Diagnostics.Error(
                    id.Place, Codes.DuplicateName, $"another step has the id '{id.Value}' already");
        }

        return ids;
    }

    public IReadOnlyList<Step> Read(IReadOnlyList<YamlNode> items)
    {
        var steps = new List<Step>();
        for (var i = 0; i < items.Count; i++)
            if (context.Values.Mapping(items[i], $"step {i + 1}") is not null && ReadStep(items[i], i) is { } step)
                steps.Add(step);
        return steps;
    }

    /// <summary>
    /// Reads the steps under the key <c>each</c> of the verb <c>rolling</c>, which runs them for one node after
    /// another. Each step follows the previous one, so it needs no trigger.
    /// </summary>
    public IReadOnlyList<Step> ReadRollingSteps(IReadOnlyList<YamlNode> items)
    {
        var steps = new List<Step>();
        for (var i = 0; i < items.Count; i++)
        {
            if (context.Values.Mapping(items[i], $"step {i + 1} of 'each'") is not { } reader) continue;
            var delay = context.Values.Span(reader.Get("after"), "'after'") ?? SpanDistribution.Zero;
            var verb = new VerbReader(context, inRolling: true).Read(reader);
            // Get marks 'note' as known, so that Finish does not report it as an unknown key. Its value is unused.
            reader.Get("note");
            RejectKeysInRollingStep(reader);
            reader.Finish();
            if (verb is { } parsed)
                steps.Add(
                    new Step(
                        i,
                        Id: "",
                        new Trigger(At: null, delay, When: null),
                        Repeat: null,
                        parsed.For,
                        parsed.Verb,
                        items[i].Place.Line));
        }

        return steps;
    }

    private void RejectKeysInRollingStep(MappingReader step)
    {
        foreach (var key in Keys.Except(["note", "after", "for"]))
            if (step.Get(key) is { } node)
                context.ReportError(
                    node.Place,
                    Codes.Contradiction,
                    $"'{key}' has no place in 'each': its steps follow one another, for each node");
    }

    private Step? ReadStep(YamlNode item, int index)
    {
        var id = context.Names.Steps[index];
        var stepLabel = id == "" ? $"step {index + 1}" : $"step '{id}'";
        if (context.Values.Mapping(item, stepLabel) is not { } reader) return null;

        // The values of 'id' and 'note' are only validated. Get also marks each key as known, and Finish below
        // reports the keys that were never marked.
        context.Values.Scalar(reader.Get("id"), "'id'");
        context.Values.Scalar(reader.Get("note"), "'note'");
        var repeat = ReadRepeat(reader);
        var trigger = ReadTrigger(reader, repeat);
        var waitsForTransition = Transition.FindReferencedBy(trigger.When).Any();
        var verb = new VerbReader(context, inRolling: false, waitsForTransition).Read(reader);
        reader.Finish();
        return verb is { } parsed
            ? new Step(index, id, trigger, repeat, parsed.For, parsed.Verb, item.Place.Line)
            : null;
    }

    private Trigger ReadTrigger(MappingReader step, Repeat? repeat)
    {
        var atNode = step.Get("at");
        var afterNode = step.Get("after");
        var whenNode = step.Get("when");
        var at = context.Values.Span(atNode, "'at'");
        var after = context.Values.Span(afterNode, "'after'");
        var when = ConditionBinder.Read(context.Values, whenNode, "'when'", context.Names);

        // 'after' and 'when' may be combined with each other, but not with 'at'.
        if (atNode is not null && (afterNode ?? whenNode) is { } conflictingNode)
            context.ReportError(
                conflictingNode.Place,
                Codes.Contradiction,
                $"{step.Where} has 'at' and '{(conflictingNode == afterNode ? "after" : "when")}'; a step "
                + $"begins in one way "
                + "only");
        var hasTriggerKey = atNode is not null || afterNode is not null || whenNode is not null;

        // During is the index of the step that 'during' names, or -1. Find sees the key even if its value is invalid.
        var repeatsDuringStep = repeat is { During: >= 0 } || step.Mapping.Find("during") is not null;
        if (!hasTriggerKey && !repeatsDuringStep)
            context.ReportError(
                step.Mapping.Place,
                Codes.NoTrigger,
                $"{step.Where} does not say when it runs; give it at, after, when, or during with every");
        var from = ReadWaitBound(step, "from");
        var until = ReadWaitBound(step, "until");
        if (IsWaitWindowEmpty(from, until))
            context.ReportError(
                step.Mapping.Place, Codes.Contradiction, $"{step.Where} can never run: 'from' must be before 'until'");
        return new Trigger(at, after ?? SpanDistribution.Zero, when) { From = from, Until = until };
    }

    /// <summary>Whether 'from' comes no earlier than 'until'. Both durations may be random.</summary>
    private static bool IsWaitWindowEmpty(SpanDistribution? from, SpanDistribution? until)
    {
        // Only a fixed or uniform distribution has its minimum in First.
        if (from is not { Kind: DistributionKind.Fixed or DistributionKind.Uniform }) return false;
        if (until is null) return false;
        var earliestFrom = from.First;
        var latestLikelyUntil = until.High;
        return earliestFrom >= latestLikelyUntil;
    }

    /// <summary>Reads <c>from</c> or <c>until</c>, which limit the wait for <c>when</c>. Null if absent.</summary>
    private SpanDistribution? ReadWaitBound(MappingReader step, string key)
    {
        if (step.Get(key) is not { } node) return null;
        if (step.Mapping.Find("when") is null)
            context.ReportError(
                node.Place,
                Codes.Contradiction,
                $"'{key}' belongs to 'when', whose wait it bounds; a step by the clock has 'at' and 'for'");
        return context.Values.Span(node, $"'{key}'");
    }

    /// <summary>Reads the keys that make a step repeat. Returns null if the step has none of them.</summary>
    private Repeat? ReadRepeat(MappingReader step)
    {
        var everyNode = step.Get("every");
        var timesNode = step.Get("times");
        var duringNode = step.Get("during");
        var chanceNode = step.Get("chance");
        var onceNode = step.Get("once");
        var every = context.Values.Span(everyNode, "'every'");
        var duringStepIndex = duringNode is null ? -1 : context.ResolveStep(duringNode, "'during'");
        var chance = context.Values.Percent(chanceNode, "'chance'") ?? Probability.Always;
        var once = context.Values.Flag(onceNode, "'once'", otherwise: true);
        var times = timesNode is null
            ? (int?)null
            : context.Values.Number(timesNode, "'times'", otherwise: 1, min: 1, max: 1_000_000);
        if (every is { First.Ticks: 0 } && everyNode is not null)
            context.ReportError(everyNode.Place, Codes.OutOfBounds, "'every' must be longer than zero");
        if (timesNode is not null && everyNode is null && once)
            context.ReportError(
                timesNode.Place, Codes.Contradiction, "'times' needs 'every': how long from one run to the next");
        if (duringNode is not null && everyNode is null)
            context.ReportError(
                duringNode.Place, Codes.Contradiction, "'during' needs 'every': how long from one run to the next");
        if (onceNode is not null && step.Mapping.Find("when") is null)
            context.ReportError(
                onceNode.Place, Codes.Contradiction, "'once' belongs to 'when'; other steps run once anyway");
        var hasRepeatKey = (everyNode ?? timesNode ?? duringNode ?? chanceNode ?? onceNode) is not null;
        if (!hasRepeatKey) return null;

        // With 'every' or 'once: false', a step repeats without a limit (null) unless 'times' gives one.
        int? defaultTimes = every is null && once ? 1 : null;
        return new Repeat(every, times ?? defaultTimes, duringStepIndex, chance, once);
    }
}
