using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Writes steps, as <see cref="StepReader"/> reads them.</summary>
internal sealed class StepWriter
{
    private readonly IReadOnlyList<Step> _steps;

    public StepWriter(ClusterConfiguration cluster, IReadOnlyList<Step> steps)
    {
        _steps = steps;
        Cluster = cluster;
        Nodes = new SelectorWriter(cluster);
    }

    public ClusterConfiguration Cluster { get; }

    public SelectorWriter Nodes { get; }

    /// <summary>Starts the mapping for a verb that takes <c>node</c> and further keys.</summary>
    public MappingBuilder CreateNodeMapping(NodeSelector nodes) => new MappingBuilder().Add("node", Nodes.Write(nodes));

    public YamlSequence Write() => new(Place: default, [.. _steps.Select(Write)]);

    /// <summary>Writes a step inside the verb <c>rolling</c>, where its only trigger is <c>after</c>.</summary>
    public YamlMapping WriteRollingStep(Step step)
    {
        var mapping = new MappingBuilder();
        if (step.Trigger.After != SpanDistribution.Zero) mapping.AddSpan("after", step.Trigger.After);
        return AddVerb(mapping, step).Mapping;
    }

    private YamlMapping Write(Step step)
    {
        var mapping = new MappingBuilder().AddUnless(step.Id == "", "id", step.Id);
        AddTrigger(mapping, step);
        if (step.Repeat is { } repeat) AddRepeat(mapping, repeat, step.Trigger.When is not null);
        return AddVerb(mapping, step).Mapping;
    }

    private static void AddTrigger(MappingBuilder mapping, Step step)
    {
        var (at, after, when) = step.Trigger;
        mapping.AddSpan("at", at);
        if (when is not null) mapping.Add("when", MappingBuilder.CreateQuotedScalar(when.Text));
        mapping.AddSpan("from", step.Trigger.From).AddSpan("until", step.Trigger.Until);

        // A step needs at least one trigger key, so even a zero 'after' is written if it has no other.
        var repeatsDuringOtherStep = step.Repeat is { During: >= 0 };
        var hasOtherTrigger = at is not null || when is not null || repeatsDuringOtherStep;
        if (after != SpanDistribution.Zero || !hasOtherTrigger) mapping.AddSpan("after", after);
    }

    private void AddRepeat(MappingBuilder mapping, Repeat repeat, bool hasCondition)
    {
        // A key is left out if its value is the default that StepReader assumes. Null Times means no limit. During is
        // the index of the step during which this one repeats, or negative for none. Once means that the 'when'
        // condition fires only the first time that it becomes true.
        var defaultTimes = repeat.Every is null && repeat.Once ? 1 : (int?)null;
        var hasOnlyDefaults = repeat is { Every: null, During: < 0, Once: true } && repeat.Chance == Probability.Always;
        // A repeat with only default values still needs one key, or it would be read back as no repeat. That key is
        // 'once' if the step has a condition, and otherwise 'chance'.
        var mustWriteOnce = hasOnlyDefaults && hasCondition;
        var mustWriteChance = hasOnlyDefaults && !hasCondition;
        var hasNoDuring = repeat.During < 0;
        var canOmitOnce = repeat.Once && !mustWriteOnce;
        var canOmitChance = repeat.Chance == Probability.Always && !mustWriteChance;
        mapping.AddSpan("every", repeat.Every)
            .AddUnless(repeat.Times == defaultTimes, "times", $"{repeat.Times}")
            .AddUnless(hasNoDuring, "during", hasNoDuring ? "" : _steps[repeat.During].Id)
            .AddUnless(canOmitOnce, "once", repeat.Once ? "true" : "false")
            .AddUnless(canOmitChance, "chance", PartsText.WritePercent(repeat.Chance));
    }

    private MappingBuilder AddVerb(MappingBuilder mapping, Step step) =>
        mapping.Add(step.Verb.Kind.Name, step.Verb.Write(this)).AddSpan("for", step.For);
}
