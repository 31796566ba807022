using Ocf.Client;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>The cluster of <c>ocf simulate</c> in Ocf's terms, which constraints and the simulator need.</summary>
/// <param name="Names">By what the scheduler's input calls a node or resource: what the cluster calls it.</param>
internal sealed record SupposedCluster(
    ClusterConfiguration Cluster, IReadOnlyDictionary<string, string> Names, IReadOnlyList<RecordedAction> History)
{
    private const string CloneEnding = "-clone";

    /// <summary>The cluster without the commands of its operators, which a forecast gets from the manager.</summary>
    public ClusterConfiguration Configured { get; private init; } = Cluster;

    public static SupposedCluster Of(ClusterConfiguration cluster)
    {
        var names = cluster.Names.ToDictionary(name => name);
        foreach (var group in cluster.Groups)
        {
            foreach (var one in group.Members) names[one.Id] = group.CloneOptions is null ? one.Id : group.Id;
            names[group.Id] = group.Id;
            if (group.CloneOptions is not null) names[group.Id + CloneEnding] = group.Id;
        }

        return new SupposedCluster(cluster, names, []);
    }

    /// <summary>A running cluster: what its operators have ordered counts as if its file said so.</summary>
    public static SupposedCluster Of(ClusterConfiguration cluster, ClusterStatus status) => Of(cluster with
    {
        Groups =
        [
            .. cluster.Groups.Zip(
                status.Resources.DistinctBy(each => each.Group),
                (group, now) => group with { Started = !now.IsDisabled, IsManaged = now.IsManaged }),
        ],
        Locations =
        [
            .. cluster.Locations,
            .. from order in status.Details.Bans.Concat(status.Details.Moves)
               let clone = cluster.Groups[cluster.FindGroupWith(order.Resource)].CloneOptions
               let word = order.Score > 0 && clone is { IsPromotable: true } ? "promoted " : ""
               where order.Id.StartsWith("cli-", StringComparison.Ordinal)
               select new LocationConstraint(
                   $"{word}{order.Resource} on {order.Node}", [order.Resource], order.Node, order.Score,
                   word == "" ? Role.Unknown : Role.Promoted, LocationConstraint.Always, []),
        ],
    }) with { Configured = cluster };

    /// <summary>Adds constraints to the cluster, and to the same cluster as the scheduler has it.</summary>
    public (SupposedCluster Cluster, SchedulerInput Input) With(IEnumerable<string> constraints, SchedulerInput input)
    {
        var read = AddedConstraints.Read(Cluster, constraints.Select(WordsOf));
        var own = read.Value ?? throw new CommandFailure(ExitCode.Usage, $"--constraint: {read.FirstError}");
        var next = this with { Cluster = Extended(Cluster), Configured = Extended(Configured) };
        return (next, Add(ClusterDescription.Of(own), input));

        ClusterConfiguration Extended(ClusterConfiguration cluster) => cluster with
        {
            Locations = [.. cluster.Locations, .. own.Locations],
            Colocations = [.. cluster.Colocations, .. own.Colocations],
            Orders = [.. cluster.Orders, .. own.Orders],
            Tickets = [.. cluster.Tickets, .. own.Tickets],
        };
    }

    private SchedulerInput Add(SchedulerInput added, SchedulerInput input)
    {
        // A clone comes before its parts, so its name finds the clone.
        string[] ids = [.. input.Nodes.Select(node => node.Name), .. input.Resources.SelectMany(IdsOf)];
        return input with
        {
            Locations =
            [
                .. input.Locations,
                // The scores of the groups have no id, and are in the input already.
                .. added.Locations.Where(each => each.Id != "").Select(each => each with
                {
                    Resources = [Back(each.Resources[0])], Node = each.Node is null ? null : Back(each.Node),
                }),
            ],
            Colocations =
            [
                .. input.Colocations,
                .. added.Colocations.Select(
                    each => each with { Dependent = Back(each.Dependent), Primary = Back(each.Primary) }),
            ],
            Orders =
            [
                .. input.Orders,
                .. added.Orders.Select(each => each with
                {
                    First = Back(each.First), Then = Back(each.Then),
                    Sets = [.. each.Sets.Select(set => set with { Resources = [.. set.Resources.Select(Back)] })],
                }),
            ],
            TicketConstraints =
            [
                .. input.TicketConstraints,
                .. added.TicketConstraints.Select(each => each with { Resource = Back(each.Resource) }),
            ],
        };

        string Back(string name) => Array.Find(ids, id => Names.GetValueOrDefault(id) == name)
            ?? Array.Find(ids, id => Names.GetValueOrDefault(id) + CloneEnding == name) ?? name;
    }

    private static IEnumerable<string> IdsOf(ResourceDefinition each) =>
        each.Children.SelectMany(IdsOf).Prepend(each.Id);

    /// <summary>Names are those of the input. A rule or a ticket ends them.</summary>
    private string[] WordsOf(string constraint)
    {
        var words = constraint.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        for (var i = 1; i < words.Length && words[i] is not ("if" or "needs"); i++)
            if (words[i].Split('=')[0] is var name && Names.TryGetValue(name, out var plain))
                words[i] = plain + words[i][name.Length..];
        return words;
    }
}
