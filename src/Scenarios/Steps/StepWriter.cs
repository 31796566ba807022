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
        Nodes = new SelectorText(cluster);
    }

    public ClusterConfiguration Cluster { get; }

    public SelectorText Nodes { get; }

    /// <summary>Starts the mapping for a verb that takes <c>node</c> and further keys.</summary>
    public MappingBuilder Node(NodeSelector nodes) => new MappingBuilder().Add("node", Nodes.Write(nodes));

    public YamlSequence Write() => new(Place: default, [.. _steps.Select(Write)]);

    public YamlMapping WriteEach(Step step)
    {
        var text = new MappingBuilder();
        if (step.Trigger.After != SpanDistribution.Zero) text.AddSpan("after", step.Trigger.After);
        return AddVerb(text, step).Mapping;
    }

    private YamlMapping Write(Step step)
    {
        var text = new MappingBuilder().AddUnless(step.Id == "", "id", step.Id);
        AddTrigger(text, step);
        if (step.Repeat is { } repeat) AddRepeat(text, repeat, step.Trigger.When is not null);
        return AddVerb(text, step).Mapping;
    }

    private static void AddTrigger(MappingBuilder text, Step step)
    {
        var (at, after, when) = step.Trigger;
        text.AddSpan("at", at);
        if (when is not null) text.Add("when", MappingBuilder.Quote(when.Text));
        text.AddSpan("from", step.Trigger.From).AddSpan("until", step.Trigger.Until);
        var begins = at is not null || when is not null || step.Repeat is { During: >= 0 };
        if (after != SpanDistribution.Zero || !begins) text.AddSpan("after", after);
    }

    private void AddRepeat(MappingBuilder text, Repeat repeat, bool hasCondition)
    {
        var defaultTimes = repeat.Every is null && repeat.Once ? 1 : (int?)null;
        var isPlain = repeat is { Every: null, During: < 0, Once: true } && repeat.Chance == Probability.Always;
        // A repeat with only default values still needs one key, or it would be read back as no repeat. That key is
        // 'once' if the step has a condition, and otherwise 'chance'.
        var mustWriteOnce = isPlain && hasCondition;
        var mustWriteChance = isPlain && !hasCondition;
        text.AddSpan("every", repeat.Every)
            .AddUnless(repeat.Times == defaultTimes, "times", $"{repeat.Times}")
            .AddUnless(repeat.During < 0, "during", repeat.During < 0 ? "" : _steps[repeat.During].Id)
            .AddUnless(repeat.Once && !mustWriteOnce, "once", repeat.Once ? "true" : "false")
            .AddUnless(
                repeat.Chance == Probability.Always && !mustWriteChance, "chance",
                PartsText.WritePercent(repeat.Chance));
    }

    private MappingBuilder AddVerb(MappingBuilder text, Step step) =>
        text.Add(step.Verb.Kind.Name, step.Verb.Write(this)).AddSpan("for", step.For);
}
