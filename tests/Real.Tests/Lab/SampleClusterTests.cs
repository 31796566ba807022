using System.Text.RegularExpressions;
using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Mistakes in <c>samples/clusters</c> that no rehearsal shows, because it runs no agent.</summary>
public sealed class SampleClusterTests
{
    private static readonly DirectoryInfo Folder = new(Beside.Me("../../../samples/clusters"));

    public static TheoryData<string> Samples => [.. Folder.GetFiles().Select(file => file.Name)];

    [Theory, MemberData(nameof(Samples))]
    public void A_level_with_a_pdu_cuts_every_outlet_of_the_node(string sample)
    {
        var cluster = Read(sample);
        foreach (var node in cluster.AllNodes)
        {
            var pdus = cluster.Fencing.Where(each => each.Agent == "fence_apc_snmp" && each.Targets.Contains(node))
                .ToArray();
            Assert.All(pdus, pdu => Assert.Contains(
                pdu.Parameters, each => each.Key == "pcmk_host_map" && each.Value.Contains(cluster.NameOf(node))));
            Assert.NotEmpty(cluster.LevelsOf(node));
            foreach (var level in cluster.LevelsOf(node).Where(level => level.Devices.Intersect(pdus).Any()))
                Assert.Empty(pdus.Except(level.Devices));
        }
    }

    [Theory, MemberData(nameof(Samples))]
    [Needs(Need.ResourceAgents)]
    public void Debians_agents_get_their_required_parameters(string sample) => Assert.Empty(
        from resource in Read(sample).Resources
        where resource.Agent.StartsWith("ocf:heartbeat:")
        let script = File.ReadAllText($"/usr/lib/ocf/resource.d/heartbeat/{resource.Agent.Split(':')[^1]}")
        from required in Regex.Matches(script, """<parameter name="(\w+)"[^>]*required="1""")
        where resource.Parameters.All(given => given.Key != required.Groups[1].Value)
        select $"{resource.Id}: {required.Groups[1]}");

    private static ClusterConfiguration Read(string sample)
    {
        var read = ClusterFileReader.Read(File.ReadAllBytes(Path.Combine(Folder.FullName, sample)), sample);
        Assert.NotNull(read.Value);
        return read.Value.Cluster;
    }
}
