using Ocf.Real;

namespace Ocf.Tests;

/// <summary>The agents of a machine, and what each says of itself.</summary>
public sealed class AgentBenchTests
{
    // Such an agent may call its provider's metadata service whatever the action, so no test runs it.
    private static readonly string[] Clouds = ["aliyun", "aws", "azure", "gcp", "oci", "openstack"];

    [Fact]
    [Needs(Need.ResourceAgents)]
    public async Task Everything_that_resource_agents_installs_describes_itself_well()
    {
        using var bench = new AgentBench();
        // Other packages have faults: DRBD's agent gives validate-all no timeout.
        var own = bench.Installed().Where(each => each.Provider is "heartbeat" or "pacemaker"
            && !Clouds.Any(each.Type.StartsWith));
        var agents = await Task.WhenAll(own.Select(each => bench.DescribeAsync(each)));
        Assert.InRange(agents.Length, 100, 1000);
        var faults = agents.SelectMany(each => each.Faults.Select(fault => $"{each.Agent}: {fault}"));
        Assert.Equal("", string.Join('\n', faults));
    }

    [Fact]
    public void Providers_and_types_are_found_below_the_root_but_for_hidden_ones()
    {
        using var folder = new TemporaryFolder();
        foreach (var name in (string[])["b/two", "a/one", "a/.functions", ".hidden/three", "a/folder/four"])
            folder.Script($"resource.d/{name}", "exit 0");
        File.WriteAllText(folder.At("resource.d/a/notes"), "not a program");
        using var bench = new AgentBench(folder.Path);
        Assert.Equal("ocf:a:one ocf:b:two", string.Join(' ', bench.Installed()));
    }
}
