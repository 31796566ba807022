using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Sim.Tests;

/// <summary>For each option of a resource and each kind of constraint: a configuration as it is without that.</summary>
internal static class IgnoredSettings
{
    public static Dictionary<string, Func<ClusterConfiguration, ClusterConfiguration>> All { get; } =
        Options.Concat(Others).Concat(Constraints).ToDictionary(each => each.Name, each => each.Drop);

    /// <summary>A new row of these tables is tried by itself.</summary>
    private static Ignored[] Options =>
    [
        .. Of(ResourceOptions.Operations, "", drop => Members(drop)),
        .. Of(ResourceOptions.Meta, "", drop => Members(drop)),
        .. Of(ResourceOptions.Member, "member ", drop => Members(drop)),
        .. Of(ResourceOptions.Group, "", drop => Groups(drop)),
        .. Of(ResourceOptions.Clone, "", drop => Clones(drop)),
        .. Of(ResourceOptions.Process, "process ", drop => Members(it => it with { Process = drop(it.Process) })),
        .. Of(ResourceOptions.Watch, "watch ", drop => Members(it => it with { Watch = drop(it.Watch) })),
    ];

    private static Ignored[] Others =>
    [
        new("clone-max", file => Clones(it => it with { Max = file.AllNodes.Count })(file)),
        new("clone-min", Clones(it => it with { Min = 0 })),
        new("promoted-max", Clones(it => it with { PromotedMax = Math.Min(1, it.PromotedMax) })),
        new("utilization", Members(it => it with { Utilization = [] })),
        new("watch monitors", Members(it => it with { Watch = it.Watch with { Monitors = [] } })),
        new("on-fail start", Policies(it => it with { Start = FailurePolicy.Default.Start })),
        new("on-fail stop", Policies(it => it with { Stop = FailurePolicy.Default.Stop })),
        new("on-fail monitor", Policies(it => it with { Monitor = FailurePolicy.Default.Monitor })),
        new("on-fail promote", Policies(it => it with { Promote = FailurePolicy.Default.Promote })),
        new("on-fail demote", Policies(it => it with { Demote = FailurePolicy.Default.Demote })),
        new("prefer", Groups(it => it with { Scores = [.. it.Scores.Select(score => Math.Min(score, 0))] })),
        new("avoid", Groups(it => it with { Scores = [.. it.Scores.Select(score => Math.Max(score, 0))] })),
    ];

    private static Ignored[] Constraints =>
    [
        Orders("mandatory order", it => it is { Kind: OrderKind.Mandatory, Sets: [] } ? null : it),
        Orders("optional order", it => it.Kind == OrderKind.Optional ? null : it),
        Orders("serializing order", it => it.Kind == OrderKind.Serialize ? null : it),
        Orders("order after any", it => it.Sets.Count > 0 ? null : it),
        Orders("order after a promotion", it => it.FirstAction == "promote" ? it with { FirstAction = "start" } : it),
        Orders("order of stops", it => it with { Symmetrical = false }),
        Orders("one-way order", it => it with { Symmetrical = true }),
        Orders("require-all", it => it.Sets.Count > 0 ? it : it with { RequireAll = true }),
        Colocations("mandatory colocation", it => it.Score >= Score.Infinity ? null : it),
        Colocations("negative colocation", it => it.Score <= Score.MinusInfinity ? null : it),
        Colocations("optional colocation", it => Math.Abs(it.Score) < Score.Infinity ? null : it),
        Colocations("colocation with a role", it => it with { PrimaryRole = Role.Unknown }),
        Colocations("colocation of a role", it => it with { DependentRole = Role.Unknown }),
        Colocations("node-attribute", it => it with { NodeAttribute = null }),
        Colocations("influence", it => it with { Influence = null }),
        Locations("location", it => it.Node is null ? it : null),
        Locations("rule", it => it.Node is null ? null : it),
        Locations("location of a role", it =>
            it.Role == Role.Promoted || it.Rules.Any(rule => rule.Role == Role.Promoted) ? null : it),
        Locations("resource-discovery", it => it with { Discovery = LocationConstraint.Always }),
        new("ticket", file => file with { Tickets = [] }),
        new("loss-policy", file => file with { Tickets = Map(file.Tickets, it => it with { LossPolicy = "stop" }) }),
    ];

    private static IEnumerable<Ignored> Of<T>(
        OptionTable<T> table, string prefix, Func<Func<T, T>, Func<ClusterConfiguration,
        ClusterConfiguration>> within) =>
        table.Options.Select(option =>
            new Ignored(
                prefix + option.Name, within(owner => option.WithValue(owner, option.GetValue(table.Defaults)))));

    private static Func<ClusterConfiguration, ClusterConfiguration> Groups(Func<ResourceGroup, ResourceGroup> drop) =>
        file => file with { Groups = [.. file.Groups.Select(drop)] };

    private static Func<ClusterConfiguration, ClusterConfiguration> Members(Func<Resource, Resource> drop) =>
        Groups(group => group with { Members = [.. group.Members.Select(drop)] });

    private static Func<ClusterConfiguration, ClusterConfiguration> Clones(Func<CloneOptions, CloneOptions> drop) =>
        Members(it => it.CloneOptions is { } clone ? it with { CloneOptions = drop(clone) } : it);

    private static Func<ClusterConfiguration, ClusterConfiguration> Policies(Func<FailurePolicy, FailurePolicy> drop) =>
        Members(it => it with { OnFail = drop(it.OnFail) });

    private static Ignored Orders(string name, Func<OrderConstraint, OrderConstraint?> drop) =>
        new(name, file => file with { Orders = Map(file.Orders, drop) });

    private static Ignored Colocations(string name, Func<ColocationConstraint, ColocationConstraint?> drop) =>
        new(name, file => file with { Colocations = Map(file.Colocations, drop) });

    private static Ignored Locations(string name, Func<LocationConstraint, LocationConstraint?> drop) =>
        new(name, file => file with { Locations = Map(file.Locations, drop) });

    private static T[] Map<T>(IEnumerable<T> all, Func<T, T?> drop) => [.. all.Select(drop).OfType<T>()];

    private sealed record Ignored(string Name, Func<ClusterConfiguration, ClusterConfiguration> Drop);
}
