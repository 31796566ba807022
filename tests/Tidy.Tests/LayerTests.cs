using System.Xml.Linq;

namespace Ocf.Tests;

/// <summary>The layers of docs/internals/architecture.md: a deployed node contains nothing of the testbed.</summary>
public sealed class LayerTests
{
    private static readonly string[] Clients =
        ["Client", "Client.Hosting", "Client.DistributedLock", "Protobuf", "Grpc", "Monitor", "Native", "Charts"];

    private static readonly string[][] Layers =
    [
        ["Core", "Generator", "Plugins"],
        ["Config", "Pacemaker"],
        ["Real"],
        Clients,
        ["Shell", "PostgreSql", "StandIns", "Mpi", "LockFiles", "Cli"],
        ["Scenarios", "Sim", "Sim.Coyote", "Lab", "Testing", "Templates", "Testbed"],
    ];

    private static IEnumerable<string> Projects =>
        SourceTree.Files("src").Where(path => path.EndsWith(".csproj")).Select(path => path.Split('/')[1]);

    [Fact]
    public void Every_project_has_one_layer() =>
        Assert.Equal(Projects.Order(), Layers.SelectMany(layer => layer).Order());

    [Fact]
    public void A_project_uses_only_its_own_layer_and_earlier_ones() => SourceTree.AssertNone(
        from project in Projects
        from used in Closure(project)
        where LayerOf(used) > LayerOf(project)
        select $"{project} -> {used}",
        "Move what both need into the earlier layer:");

    [Fact]
    public void No_client_uses_the_node() => Assert.DoesNotContain("Real", Clients.SelectMany(Closure));

    [Theory]
    [InlineData("Sim", "Real")]
    [InlineData("Lab", "Sim")]
    public void The_two_worlds_do_not_know_each_other(string project, string other) =>
        Assert.DoesNotContain(other, Closure(project));

    [Fact]
    public void The_program_of_a_node_has_only_these_packages() => Assert.Equal(
        ["SharpYaml", "System.CommandLine", "System.IO.Hashing"],
        Closure("Cli").SelectMany(project => References(project, "PackageReference")).Distinct().Order());

    private static int LayerOf(string project) => Array.FindIndex(Layers, layer => layer.Contains(project));

    /// <summary>The project and all that it uses, directly or not.</summary>
    private static IEnumerable<string> Closure(string project) =>
        References(project, "ProjectReference").SelectMany(path => Closure(path.Split('/')[1])).Union([project]);

    /// <summary>Private assets are parts of the build only.</summary>
    private static IEnumerable<string> References(string project, string kind) =>
        from reference in XDocument.Parse(SourceTree.Read($"src/{project}/Ocf.{project}.csproj")).Descendants(kind)
        where reference.Attribute("PrivateAssets") is null
        select reference.Attribute("Include")?.Value ?? "";
}
