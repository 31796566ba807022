using System.Diagnostics;
using System.Text;
using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>
/// Real pcs is the judge of the typed commands: they must give the cluster that the import makes of the CIB that
/// <c>pcs -f</c> builds from the same lines. <c>Guides/README.md</c> names the sources.
/// </summary>
public sealed class PcsGuideTests : IDisposable
{
    private const string Nodes = """<nodes><node id="1" uname="ash"/><node id="2" uname="elm"/></nodes>""";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-test-");

    public void Dispose() => _folder.Delete(recursive: true);

    public static TheoryData<string> Guides { get; } =
    [
        "clusters-from-scratch", "nfs-pair", "shared-file-system", "postgresql-automatic-failover", "redis",
        "reference",
    ];

    [Theory, MemberData(nameof(Guides))]
    public void The_lines_of_a_guide_give_the_cluster_that_pcs_has_built(string guide) =>
        AssertSame(guide, File.ReadAllText(PathOf(guide + ".xml")));

    [Theory, MemberData(nameof(Guides)), ReleaseOnly, Needs(Need.Pacemaker)]
    public void The_installed_pcs_builds_that_cluster(string guide)
    {
        var cib = Path.Combine(_folder.FullName, "cib.xml");
        File.WriteAllText(cib, Run("/usr/sbin/cibadmin", "--empty").Replace("<nodes/>", Nodes));
        foreach (var line in LinesOf(guide)) RunPcs(cib, line);
        if (Environment.GetEnvironmentVariable("OCF_ACCEPT") == "1") File.Copy(cib, PathOf(guide + ".xml"), true);
        AssertSame(guide, File.ReadAllText(cib));
    }

    private static string PathOf(string file) =>
        Path.Combine(ProgramRun.Root, "tests/Cli.Tests/Configuring/Guides", file);

    private static string[] LinesOf(string guide) => File.ReadAllText(PathOf(guide + ".txt")).Replace("\\\n", "")
        .Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private static void AssertSame(string guide, string cib)
    {
        var file = LinesOf(guide).Aggregate(PcsEditTests.Empty, PcsEditTests.Type);
        var imported = ImportedCluster.Read(("cib.xml", cib), null).Cluster;
        var typed = ConfigurationApplier.ParseClusterFile(Encoding.UTF8.GetBytes(file), "typed").Cluster;
        Assert.NotEmpty(imported.Resources);
        Assert.Equal(string.Join('\n', SettingsOf(imported)), string.Join('\n', SettingsOf(typed)));
    }

    /// <summary>pcs sorts the parameters.</summary>
    private static YamlNode Sorted(YamlNode node) => node switch
    {
        YamlMapping mapping => mapping with
        {
            Entries =
            [
                .. mapping.Entries.OrderBy(each => each.Key.Value, StringComparer.Ordinal)
                    .Select(each => each with { Value = Sorted(each.Value) }),
            ],
        },
        YamlSequence list => list with { Items = [.. list.Items.Select(Sorted)] },
        _ => node,
    };

    /// <summary>A file may spell an order with or without 'start', and list constraints in any order.</summary>
    private static IEnumerable<string> SettingsOf(ClusterConfiguration cluster)
    {
        var tree = ClusterWriter.BuildTree(cluster);
        var resources = tree.ItemsOf("resources").Select(Sorted).OfType<YamlMapping>().Select(YamlWriter.Write);
        var constraints = ConstraintTree.Describe(tree).Select(each => each.Replace(" start ", " "));
        return resources.Concat(constraints).Order(StringComparer.Ordinal);
    }

    /// <summary>Ocf's defaults for operations are not the agent's, so pcs adds none either.</summary>
    private static void RunPcs(string cib, string line)
    {
        string[] words = ["-f", cib, .. line.Split(' ', StringSplitOptions.RemoveEmptyEntries)];
        if (words is [_, _, "resource", "create", ..]) words = [.. words, "--no-default-ops", "--force"];
        if (words is [_, _, "constraint", "location", ..] or [_, _, "resource", "op", "add", ..])
            words = [.. words, "--force"];
        Run("/usr/sbin/pcs", words);
    }

    private static string Run(string program, params string[] words)
    {
        using var process = Process.Start(
            new ProcessStartInfo(program, words) { RedirectStandardOutput = true, RedirectStandardError = true });
        Assert.NotNull(process);
        var errors = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.True(process.ExitCode == 0, $"{program} {string.Join(' ', words)}\n{errors.GetAwaiter().GetResult()}");
        return output;
    }
}
