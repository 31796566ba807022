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
/// <remarks>
/// The command describes the cluster in two forms: this configuration, and the scheduler's input
/// (<see cref="SchedulerInput"/>). The two may use different names, such as <c>db-clone</c> in the input for the clone
/// <c>db</c>. So names are translated in both directions when a constraint is added.
/// </remarks>
/// <param name="Names">Maps each node or resource name in the scheduler's input to its name in the cluster.</param>
internal sealed record HypotheticalCluster(
    ClusterConfiguration Cluster, IReadOnlyDictionary<string, string> Names, IReadOnlyList<RecordedAction> History)
{
    private const string CloneSuffix = "-clone";

    /// <summary>
    /// The cluster without the effects of the operators' commands. A forecast starts from this one, because it gets
    /// the commands from the resource manager.
    /// </summary>
    public ClusterConfiguration Configured { get; private init; } = Cluster;

    /// <summary>Describes the cluster of a cluster file. The members of a clone map to the clone's name.</summary>
    public static HypotheticalCluster Create(ClusterConfiguration cluster)
    {
        var names = cluster.Names.ToDictionary(name => name);
        foreach (var group in cluster.Groups)
        {
            foreach (var member in group.Members) names[member.Id] = group.CloneOptions is null ? member.Id : group.Id;
            names[group.Id] = group.Id;
            if (group.CloneOptions is not null) names[group.Id + CloneSuffix] = group.Id;
        }

        return new HypotheticalCluster(cluster, names, History: []);
    }

    /// <summary>
    /// Describes a running cluster. The operators' commands are treated as if they were in its cluster file.
    /// </summary>
    public static HypotheticalCluster Create(ClusterConfiguration cluster, ClusterStatus status)
    {
        // The status lists the resources in the order of the configuration, so its groups pair up with the cluster's.
        var groups = cluster.Groups.Zip(
            status.Resources.DistinctBy(each => each.Group),
            (group, groupStatus) =>
                group with { Started = !groupStatus.IsDisabled, IsManaged = groupStatus.IsManaged });
        // Turn the operators' bans and moves, whose ids start with "cli-", into location constraints. A move has a
        // positive score. Moving a promotable clone moves its primary, so that constraint is for the promoted role.
        var commandedLocations =
            from placement in status.Details.Bans.Concat(status.Details.Moves)
            let clone = cluster.Groups[cluster.FindGroupWith(placement.Resource)].CloneOptions
            let movesPrimary = placement.Score > 0 && clone is { IsPromotable: true }
            let rolePrefix = movesPrimary ? "promoted " : ""
            where placement.Id.StartsWith("cli-", StringComparison.Ordinal)
            select new LocationConstraint(
                $"{rolePrefix}{placement.Resource} on {placement.Node}", [placement.Resource], placement.Node,
                placement.Score,
                movesPrimary ? Role.Promoted : Role.Unknown, LocationConstraint.Always, Rules: []);
        var withCommands = cluster with
        {
            Groups = [.. groups],
            Locations = [.. cluster.Locations, .. commandedLocations],
        };
        return Create(withCommands) with { Configured = cluster };
    }

    /// <summary>Adds constraints both to the cluster configuration and to the scheduler's input.</summary>
    public (HypotheticalCluster Cluster, SchedulerInput Input) WithConstraints(
        IEnumerable<string> constraints, SchedulerInput input)
    {
        var readResult = AddedConstraints.Read(Cluster, constraints.Select(SplitAndTranslate));
        var added =
            readResult.Value ?? throw new CommandFailure(ExitCode.Usage, $"--constraint: {readResult.FirstError}");
        var next = this with { Cluster = WithAddedConstraints(Cluster), Configured = WithAddedConstraints(Configured) };
        return (next, AppendConstraints(ClusterDescription.Of(added), input));

        ClusterConfiguration WithAddedConstraints(ClusterConfiguration cluster) => cluster with
        {
            Locations = [.. cluster.Locations, .. added.Locations],
            Colocations = [.. cluster.Colocations, .. added.Colocations],
            Orders = [.. cluster.Orders, .. added.Orders],
            Tickets = [.. cluster.Tickets, .. added.Tickets],
        };
    }

    /// <summary>Appends the constraints of <paramref name="added"/> to the input, using the input's names.</summary>
    private SchedulerInput AppendConstraints(SchedulerInput added, SchedulerInput input)
    {
        // A clone is listed before its children, so a search by name finds the clone first.
        string[] inputNames = [.. input.Nodes.Select(node => node.Name), .. input.Resources.SelectMany(CollectIds)];
        return input with
        {
            Locations =
            [
                .. input.Locations,
                // Skip the groups' own scores, which have no id and are already in the input.
                .. added.Locations.Where(each => each.Id != "").Select(each => each with
                {
                    Resources = [ToInputName(each.Resources[0])],
                    Node = each.Node is null ? null : ToInputName(each.Node),
                }),
            ],
            Colocations =
            [
                .. input.Colocations,
                .. added.Colocations.Select(
                    each => each with { Dependent = ToInputName(each.Dependent), Primary = ToInputName(each.Primary) }),
            ],
            Orders =
            [
                .. input.Orders,
                .. added.Orders.Select(each => each with
                {
                    First = ToInputName(each.First), Then = ToInputName(each.Then),
                    Sets =
                        [.. each.Sets.Select(set => set with { Resources = [.. set.Resources.Select(ToInputName)] })],
                }),
            ],
            TicketConstraints =
            [
                .. input.TicketConstraints,
                .. added.TicketConstraints.Select(each => each with { Resource = ToInputName(each.Resource) }),
            ],
        };

        // Translates a name of the cluster back to the name in the scheduler's input.
        string ToInputName(string name) => Array.Find(inputNames, id => Names.GetValueOrDefault(id) == name)
            ?? Array.Find(inputNames, id => Names.GetValueOrDefault(id) + CloneSuffix == name) ?? name;
    }

    private static IEnumerable<string> CollectIds(ResourceDefinition definition) =>
        definition.Children.SelectMany(CollectIds).Prepend(definition.Id);

    /// <summary>
    /// Splits a constraint into words, and translates the names of the scheduler's input to those of the cluster.
    /// The words after "if" (a rule) or "needs" (a ticket) name no nodes or resources, and stay as they are.
    /// </summary>
    private string[] SplitAndTranslate(string constraint)
    {
        var words = constraint.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        for (var i = 1; i < words.Length && words[i] is not ("if" or "needs"); i++)
        {
            // A word may have the form NAME=VALUE, of which only the name is translated.
            var name = words[i].Split('=')[0];
            if (Names.TryGetValue(name, out var clusterName)) words[i] = clusterName + words[i][name.Length..];
        }

        return words;
    }
}
