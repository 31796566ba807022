using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Converts the planner's typed settings into the name-value attributes of a CIB (Pacemaker's configuration document),
/// for <see cref="ClusterDescription"/>. <see cref="MetaAttributes"/> reads such attributes back.
/// </summary>
internal static class SettingsExporter
{
    /// <summary>Returns the input with its typed settings replaced by the equivalent text attributes.</summary>
    public static SchedulerInput Export(SchedulerInput input) => input with
    {
        Settings = null,
        Options = input.Settings is { } options ? [Export(options)] : input.Options,
        Nodes = [.. input.Nodes.Select(node => node with { Capacity = null, Utilization = Export(node.Capacity) })],
        Resources = [.. input.Resources.Select(Export)],
    };

    private static ResourceDefinition Export(ResourceDefinition definition) => definition with
    {
        Settings = null, CapacityNeeds = null, Utilization = Export(definition.CapacityNeeds),
        Meta = [CreateBlock([.. Export(definition.Settings ?? ResourceSettings.None)])],
        Children = [.. definition.Children.Select(Export)],
    };

    private static IEnumerable<(string, string)> Export(ResourceSettings settings)
    {
        if (settings.AllowsMigration is { } migrates) yield return ("allow-migrate", FormatFlag(migrates));
        if (settings.IsManaged is { } isManaged) yield return ("is-managed", FormatFlag(isManaged));
        if (settings.TargetRole is { } role) yield return ("target-role", role.ToString());
        // The priority of a unique clone is written below, with its clone settings.
        if (settings is { Priority: { } priority, CloneSettings: not { IsUnique: true } })
            yield return ("priority", FormatNumber(priority));
        if (settings.CloneSettings is { IsInterleaved: true }) yield return ("interleave", FormatFlag(true));
        if (settings.IsOrdered is { } isOrdered) yield return ("ordered", FormatFlag(isOrdered));
        if (settings.MigrationThreshold is { } threshold) yield return ("migration-threshold", FormatNumber(threshold));
        if (settings.IsCritical is { } isCritical) yield return ("critical", FormatFlag(isCritical));
        if (settings.Stickiness is { } stickiness) yield return ("resource-stickiness", FormatNumber(stickiness));
        if (settings.CloneSettings is not { } clone) yield break;
        foreach (var attribute in Export(clone, settings.Priority ?? 0)) yield return attribute;
    }

    /// <summary>Returns a clone's attributes. A clone is unique if its instances are not interchangeable.</summary>
    private static (string, string)[] Export(CloneSettings clone, int priority) => clone.IsUnique
        ?
        [
            ("globally-unique", FormatFlag(true)),
            (CloneSettings.NamedInstancesAttribute, FormatFlag(clone.HasNamedInstances)),
            ("promotable", FormatFlag(clone.IsPromotable)), ("clone-max", FormatNumber(clone.Max)),
            ("clone-node-max", FormatNumber(clone.NodeMax)), ("promoted-max", FormatNumber(clone.PromotedMax)),
            ("promoted-node-max", FormatNumber(clone.PromotedNodeMax)), ("priority", FormatNumber(priority)),
        ]
        :
        [
            ("clone-max", FormatNumber(clone.Max)), ("promotable", FormatFlag(clone.IsPromotable)),
            ("promoted-max", FormatNumber(clone.PromotedMax)), ("clone-min", FormatNumber(clone.Min)),
        ];

    /// <summary>Returns the cluster-wide options as one block of attributes.</summary>
    private static AttributeBlock Export(ClusterOptions options) => CreateBlock(((string, string)[])
    [
        ("placement-strategy", options.PlacementStrategy.ToString().ToLowerInvariant()),
        ("maintenance-mode", FormatFlag(options.Maintenance)),
        ("stop-all-resources", FormatFlag(options.StopAll)),
        ("symmetric-cluster", FormatFlag(options.Symmetric)),
        ("node-health-strategy", options.HealthStrategy.Word()),
        .. options.HealthScores.Given.Select(each => (each.Name, FormatNumber(each.Score))).ToArray(),
    ]);

    /// <summary>Converts a node's capacity, or a resource's need for capacity, into utilization attributes.</summary>
    private static IReadOnlyList<AttributeBlock> Export(KeyValuePair<string, int>[]? amounts) =>
        amounts is null or [] ? [] : [CreateBlock([.. amounts.Select(each => (each.Key, FormatNumber(each.Value)))])];

    private static string FormatFlag(bool value) => value ? "true" : "false";

    private static string FormatNumber(int number) => SchedulerModel.FormatNumber(number);

    private static AttributeBlock CreateBlock(IReadOnlyList<(string Name, string Value)> values) =>
        SchedulerModel.CreateAttributeBlock(values);
}
