using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Reads <c>other-cluster</c>: a whole cluster at another site of the arbitrated tickets.</summary>
internal static class OtherClusterReader
{
    /// <param name="homeText">
    /// The main cluster's YAML. Its <c>tickets</c> are used if the other cluster declares none.
    /// </param>
    /// <returns>Null if the file has no other cluster, or after an error was reported.</returns>
    public static (ClusterParts Parts, ReadContext Context)? Read(
        ValueReader values, YamlNode? node, YamlMapping homeText, ClusterConfiguration home, Testbed testbed)
    {
        if (node is YamlMapping given && (given.Find("tickets") ?? homeText.Find("tickets")) is { } tickets)
            node = given.Put("tickets", tickets);
        if (values.Mapping(node, "'other-cluster'") is not { } text) return null;
        var site = home.ArbitratedTickets.SelectMany(each => each.Sites).FirstOrDefault(each => each != home.Name);
        if (site is null) return Refuse("'other-cluster' is another site of a ticket; give 'cluster' its 'tickets'");
        if (new ClusterReader(values, testbed.Components).Read(text, site, addressesNeeded: false) is not { } parts)
            return null;
        var cluster = SimulatedCluster.AsWired(parts.Configuration);
        if (cluster.Name == home.Name)
            return Refuse($"both clusters are called '{home.Name}'; 'copy-cluster' runs a copy of this one");
        if (!home.ArbitratedTickets.Any(each => each.Sites.Contains(cluster.Name)))
            return Refuse($"no ticket of 'cluster' has the site '{cluster.Name}'; call 'other-cluster' '{site}'");
        var context = new ReadContext(
            values, cluster, new ConditionNames(cluster, steps: [], testbed.Facts), testbed.Verbs)
        {
            CheckEdit = new ClusterEdits(cluster, text.Mapping).Check,
        };
        return (parts with { Configuration = cluster }, context);

        (ClusterParts, ReadContext)? Refuse(string why)
        {
            values.Diagnostics.Error(text.Mapping.Place, Codes.Contradiction, why);
            return null;
        }
    }
}
