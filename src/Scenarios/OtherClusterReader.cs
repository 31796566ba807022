using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Reads <c>other-cluster</c>: a whole cluster at another site of the arbitrated tickets.</summary>
internal static class OtherClusterReader
{
    /// <summary>Reads the other cluster, and creates the context in which scenario steps for it are read.</summary>
    /// <param name="mainYaml">
    /// The main cluster's YAML. Its <c>tickets</c> are used if the other cluster declares none.
    /// </param>
    /// <returns>Null if the file has no other cluster, or after an error was reported.</returns>
    public static (ClusterParts Parts, ScenarioReadContext Context)? Read(
        ValueReader values, YamlNode? node, YamlMapping mainYaml, ClusterConfiguration mainCluster, Testbed testbed)
    {
        // Give the other cluster the tickets of the main cluster, unless it has its own.
        if (node is YamlMapping otherYaml && (otherYaml.Find("tickets") ?? mainYaml.Find("tickets")) is { } tickets)
            node = otherYaml.Put("tickets", tickets);
        if (values.Mapping(node, "'other-cluster'") is not { } otherMapping) return null;

        // The first ticket site that is not the main cluster is the default name of the other cluster.
        var otherSite = mainCluster.ArbitratedTickets.SelectMany(each => each.Sites)
            .FirstOrDefault(each => each != mainCluster.Name);
        if (otherSite is null)
            return ReportError("'other-cluster' is another site of a ticket; give 'cluster' its 'tickets'");
        var clusterReader = new ClusterReader(values, testbed.Components);
        if (clusterReader.Read(otherMapping, otherSite, isRealCluster: false) is not { } parts) return null;

        // The checkers must know what each fence device really cuts.
        var cluster = SimulatedCluster.WithActualFenceScopes(parts.Configuration);
        if (cluster.Name == mainCluster.Name)
            return ReportError(
                $"both clusters are called '{mainCluster.Name}'; 'copy-cluster' runs a copy of this one");
        if (!mainCluster.ArbitratedTickets.Any(each => each.Sites.Contains(cluster.Name)))
            return ReportError(
                $"no ticket of 'cluster' has the site '{cluster.Name}'; call 'other-cluster' '{otherSite}'");
        var context = new ScenarioReadContext(
            values, cluster, new ConditionNames(cluster, steps: [], testbed.Facts), testbed.Verbs)
        {
            CheckEdit = new ClusterEdits(cluster, otherMapping.Mapping).Check,
        };
        return (parts with { Configuration = cluster }, context);

        (ClusterParts, ScenarioReadContext)? ReportError(string message)
        {
            values.Diagnostics.Error(otherMapping.Mapping.Place, Codes.Contradiction, message);
            return null;
        }
    }
}
