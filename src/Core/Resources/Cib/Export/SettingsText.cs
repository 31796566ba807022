using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>Writes the planner's options as attributes of a CIB, which <see cref="MetaAttributes"/> reads.</summary>
internal static class SettingsText
{
    /// <summary>Returns the input with its typed settings replaced by the equivalent text attributes.</summary>
    public static SchedulerInput Of(SchedulerInput input) => input with
    {
        Settings = null,
        Options = input.Settings is { } options ? [Of(options)] : input.Options,
        Nodes = [.. input.Nodes.Select(node => node with { Capacity = null, Utilization = Of(node.Capacity) })],
        Resources = [.. input.Resources.Select(Of)],
    };

    private static ResourceDefinition Of(ResourceDefinition definition) => definition with
    {
        Settings = null, Needs = null, Utilization = Of(definition.Needs),
        Meta = [Block([.. Of(definition.Settings ?? ResourceSettings.None)])],
        Children = [.. definition.Children.Select(Of)],
    };

    private static IEnumerable<(string, string)> Of(ResourceSettings settings)
    {
        if (settings.AllowsMigration is { } migrates) yield return ("allow-migrate", Flag(migrates));
        if (settings.IsManaged is { } isManaged) yield return ("is-managed", Flag(isManaged));
        if (settings.TargetRole is { } role) yield return ("target-role", role.ToString());
        if (settings is { Priority: { } priority, AsClone: not { IsUnique: true } })
            yield return ("priority", Text(priority));
        if (settings.AsClone is { IsInterleaved: true }) yield return ("interleave", Flag(true));
        if (settings.IsOrdered is { } isOrdered) yield return ("ordered", Flag(isOrdered));
        if (settings.MigrationThreshold is { } threshold) yield return ("migration-threshold", Text(threshold));
        if (settings.IsCritical is { } isCritical) yield return ("critical", Flag(isCritical));
        if (settings.Stickiness is { } stickiness) yield return ("resource-stickiness", Text(stickiness));
        foreach (var each in settings.AsClone is { } clone ? Of(clone, settings.Priority ?? 0) : []) yield return each;
    }

    private static (string, string)[] Of(CloneSettings clone, int priority) => clone.IsUnique
        ?
        [
            ("globally-unique", Flag(true)), (CloneSettings.NamedInstances, Flag(clone.HasNamedInstances)),
            ("promotable", Flag(clone.IsPromotable)), ("clone-max", Text(clone.Max)),
            ("clone-node-max", Text(clone.NodeMax)), ("promoted-max", Text(clone.PromotedMax)),
            ("promoted-node-max", Text(clone.PromotedNodeMax)), ("priority", Text(priority)),
        ]
        :
        [
            ("clone-max", Text(clone.Max)), ("promotable", Flag(clone.IsPromotable)),
            ("promoted-max", Text(clone.PromotedMax)), ("clone-min", Text(clone.Min)),
        ];

    private static AttributeBlock Of(ClusterOptions options) => Block(((string, string)[])
    [
        ("placement-strategy", options.PlacementStrategy.ToString().ToLowerInvariant()),
        ("maintenance-mode", Flag(options.Maintenance)),
        ("stop-all-resources", Flag(options.StopAll)),
        ("symmetric-cluster", Flag(options.Symmetric)),
        ("node-health-strategy", options.HealthStrategy.Word()),
        .. options.HealthScores.Given.Select(each => (each.Name, Text(each.Score))).ToArray(),
    ]);

    private static IReadOnlyList<AttributeBlock> Of(KeyValuePair<string, int>[]? amounts) =>
        amounts is null or [] ? [] : [Block([.. amounts.Select(each => (each.Key, Text(each.Value)))])];

    private static string Flag(bool value) => value ? "true" : "false";

    private static string Text(int number) => SchedulerModel.Text(number);

    private static AttributeBlock Block(IReadOnlyList<(string Name, string Value)> values) =>
        SchedulerModel.Block(values);
}
