using System.Text.RegularExpressions;
using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>Every command that a page tells its reader to type is one that works.</summary>
[Slow]
public sealed partial class DocumentedCommandTests
{
    /// <summary>Commands that no unit test can run, each with what runs it instead, or why nothing does.</summary>
    private static readonly Dictionary<string, string> Elsewhere = new()
    {
        ["./test"] = "runs this test",
        ["./test --quick Core"] = "runs other tests",
        ["./ocf sim run scenarios"] = "minutes of work; every scenario has a test of its own",
        ["./ocf sim bench"] = "minutes of work; the benchmark has a test at a hundredth of its size",
        ["./ocf real run scenarios/two-node-split-brain.yaml"] = "needs root and namespaces: tests/Real.Tests",
        ["./ocf real run scenarios/two-node-split-brain.yaml --results results"] = "needs root: tests/Real.Tests",
        ["./ocf node keygen cluster.key"] = "writes a key: tests/Real.Tests",
        ["./ocf config check cluster.yaml"] = "needs the file that the page shows: tests/Real.Tests",
        ["./ocf node run --config cluster.yaml"] = "needs a cluster: tests/Real.Tests",
        ["./ocf status"] = "needs a node: tests/Real.Tests",
        ["dotnet pack Ocf.sln -c Release -o artifacts/packages"] = "builds: TemplateTests does the same",
        ["dotnet run -c Release --project samples/Counter"] = "needs these packages: TemplateTests",
    };

    /// <summary>Commands that show a mistake, and say so by their exit code.</summary>
    private static readonly string[] Failing =
    [
        "./ocf rehearse samples/clusters/nfs-pair.yaml",
        "./ocf rehearse samples/pacemaker/drbd-pair.xml samples/pacemaker/drbd-pair.conf",
    ];

    [Theory, InlineData(false), InlineData(true)]
    public async Task What_the_pages_say_can_be_typed(bool ofAgents)
    {
        if (ofAgents) TestMachine.Require(Need.ResourceAgents);
        var commands = Pages().SelectMany(DocumentedPage.CommandsOf).Distinct().ToArray();
        Assert.Contains("./ocf sim run scenarios/two-node-split-brain.yaml", commands);
        foreach (var command in commands.Where(command => command.StartsWith("./ocf agent ") == ofAgents))
        {
            if (command.StartsWith("./ocf ")) AssertParses(command);
            if (Elsewhere.ContainsKey(command) || NeedsCluster(command)) continue;
            Assert.StartsWith("./ocf ", command);
            var run = await ProgramRun.Of(Arguments(Sweep.IsRelease ? command : WithFewerSeeds(command)));
            var expected = Failing.Contains(command) ? ExitCode.ClaimFailed : ExitCode.Success;
            Assert.True(run.ExitCode == expected, $"{command}: {run}");
        }
    }

    [Fact]
    public void Commands_for_an_installed_cluster_parse()
    {
        string[] commands =
        [
            .. from block in Pages().SelectMany(DocumentedPage.BlocksOf)
               where block.Language == "bash"
               from match in InstalledCommand().Matches(string.Join('\n', block.Lines).Replace("\\\n", " "))
               select match.Groups[1].Value.Replace('\'', '"'),
        ];
        Assert.Contains("config history", commands);
        var tree = ProgramRun.Tree();
        Assert.All(commands, command => Assert.Empty(tree.Parse(command).Errors));
    }

    [Fact]
    public void The_readme_begins_with_a_rehearsal() => Assert.Equal(
        "./ocf rehearse samples/clusters/database.yaml",
        DocumentedPage.CommandsOf(Path.Combine(ProgramRun.Root, "README.md")).First());

    private static string WithFewerSeeds(string command) =>
        command.StartsWith("./ocf rehearse ") && !command.Contains("--seeds") ? $"{command} --seeds 1..2" : command;

    /// <summary>AdministratorTests in tests/Real.Tests runs these commands of all pages.</summary>
    private static bool NeedsCluster(string command) =>
        command.Split(' ') is [_, "resource" or "constraint" or "property" or "ticket", ..];

    /// <summary>The tutorial changes the tree, so it has a test of its own, in a copy.</summary>
    private static IEnumerable<string> Pages() => Directory
        .EnumerateFiles(ProgramRun.Root, "*.md")
        .Concat(Directory.EnumerateFiles(Path.Combine(ProgramRun.Root, "docs"), "*.md", SearchOption.AllDirectories))
        .Where(page => Path.GetFileName(page) != "tutorial.md");

    private static string[] Arguments(string command) =>
        [.. command.Split(' ').Skip(1).Select(word => Written.Contains(word) ? Temporary(word) : word)];

    /// <summary>What commands write.</summary>
    private static readonly string[] Written = ["results", "rehearsal", "timeline.html"];

    private static string Temporary(string name) =>
        Path.Combine(Path.GetTempPath(), $"ocf-docs-{Environment.ProcessId}-{name}");

    private static void AssertParses(string command)
    {
        var tree = ProgramRun.Tree();
        var errors = tree.Parse(Arguments(command)).Errors;
        Assert.True(errors.Count == 0, $"{command}: {string.Join(", ", errors)}");
    }

    /// <summary>The arguments of <c>ocf</c>, up to a comment or an operator of the shell.</summary>
    [GeneratedRegex("""(?:^ *|&& |sudo )ocf ((?:'[^']*'|"[^"]*"|[^#&|;>\n])+)""", RegexOptions.Multiline)]
    private static partial Regex InstalledCommand();
}
