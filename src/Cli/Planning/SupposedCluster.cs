using Ocf.Client;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// The cluster that <c>ocf simulate</c> examines, as an Ocf configuration. The command needs this form to parse
/// <c>--constraint</c>, to make a forecast, and to run the simulator.
/// </summary>
/// <param name="Names">Maps each node or resource name in the scheduler's input to its name in the cluster.</param>
internal sealed record SupposedCluster(
    ClusterConfiguration Cluster, IReadOnlyDictionary<string, string> Names, IReadOnlyList<RecordedAction> History)
{
    private const string CloneEnding = "-clone";

    /// <summary>
    /// The configuration without the operators' commands, because a forecast gets those from the resource manager.
    /// </summary>
    public ClusterConfiguration Configured { get; private init; } = Cluster;

    /// <summary>Describes the cluster of a cluster file. The members of a clone map to the clone's name.</summary>
    public static SupposedCluster Of(ClusterConfiguration cluster)
    {
        var names = cluster.Names.ToDictionary(name => name);
        foreach (var group in cluster.Groups)
        {
            foreach (var one in group.Members) names[one.Id] = group.CloneOptions is null ? one.Id : group.Id;
            names[group.Id] = group.Id;
            if (group.CloneOptions is not null) names[group.Id + CloneEnding] = group.Id;
        }

        return new SupposedCluster(cluster, names, History: []);
    }

    /// <summary>
    /// Describes a running cluster. The operators' commands are treated as if they were in its cluster file.
    /// </summary>
    public static SupposedCluster Of(ClusterConfiguration cluster, ClusterStatus status)
    {
        var groups = cluster.Groups.Zip(
            status.Resources.DistinctBy(each => each.Group),
            (group, now) => group with { Started = !now.IsDisabled, IsManaged = now.IsManaged });
        // The bans and moves of operators have ids that start with "cli-". Moving a promotable clone moves its primary.
        var commandedLocations =
            from order in status.Details.Bans.Concat(status.Details.Moves)
            let clone = cluster.Groups[cluster.FindGroupWith(order.Resource)].CloneOptions
            let word = order.Score > 0 && clone is { IsPromotable: true } ? "promoted " : ""
            where order.Id.StartsWith("cli-", StringComparison.Ordinal)
            select new LocationConstraint(
                $"{word}{order.Resource} on {order.Node}", [order.Resource], order.Node, order.Score,
                word == "" ? Role.Unknown : Role.Promoted, LocationConstraint.Always, Rules: []);
        var withCommands = cluster with
        {
            Groups = [.. groups],
            Locations = [.. cluster.Locations, .. commandedLocations],
        };
        return Of(withCommands) with { Configured = cluster };
    }

    /// <summary>Adds constraints both to the cluster configuration and to the scheduler's input.</summary>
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

    /// <summary>Appends the constraints of <paramref name="added"/> to the input, using the input's names.</summary>
    private SchedulerInput Add(SchedulerInput added, SchedulerInput input)
    {
        // A clone is listed before its children, so a search by name finds the clone first.
        string[] ids = [.. input.Nodes.Select(node => node.Name), .. input.Resources.SelectMany(IdsOf)];
        return input with
        {
            Locations =
            [
                .. input.Locations,
                // Skip the groups' own scores, which have no id and are already in the input.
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

        // Translates a name of the cluster back to the name in the scheduler's input.
        string Back(string name) => Array.Find(ids, id => Names.GetValueOrDefault(id) == name)
            ?? Array.Find(ids, id => Names.GetValueOrDefault(id) + CloneEnding == name) ?? name;
    }

    private static IEnumerable<string> IdsOf(ResourceDefinition each) =>
        each.Children.SelectMany(IdsOf).Prepend(each.Id);

    /// <summary>
    /// Splits a constraint into words, and translates the names of the scheduler's input to those of the cluster.
    /// Translation stops at a rule or a ticket.
    /// </summary>
    private string[] WordsOf(string constraint)
    {
        var words = constraint.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        for (var i = 1; i < words.Length && words[i] is not ("if" or "needs"); i++)
        {
            // A word may have the form NAME=VALUE, of which only the name is translated.
            var name = words[i].Split('=')[0];
            if (Names.TryGetValue(name, out var plain)) words[i] = plain + words[i][name.Length..];
        }

        return words;
    }
}
