using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Ocf.Tests;

/// <summary>The program as nodes and operators have it: compiled ahead of time.</summary>
[Needs(Need.Compiler)]
public sealed class NativeProgramTests : IDisposable
{
    private static readonly string Root = Path.GetFullPath(Path.Combine(FolderOfThisFile(), "..", ".."));

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-native-");

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>D1: a run depends on its scenario and seed, and not on what has compiled the program.</summary>
    /// <remarks>A native testbed takes minutes to compile.</remarks>
    [Theory, ReleaseOnly]
    [InlineData("scenarios/two-node-split-brain.yaml", 100)]
    [InlineData("scenarios/hosting/any-cluster-survives-random-faults.yaml", 30)]
    [InlineData("scenarios/state/the-replicated-state-survives-random-faults.yaml", 10)]
    public void It_makes_the_same_runs(string scenario, int seeds)
    {
        string[] arguments = ["sim", "hash", scenario, "--seeds", $"1..{seeds}"];
        var hashes = Run(native: "all", arguments);
        Assert.Equal(seeds, hashes.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);
        Assert.Equal(Run(native: "0", arguments), hashes);
    }

    [Theory]
    [InlineData("simulate", "samples/clusters/nfs-pair.yaml", "--show-scores")]
    [InlineData("sim", "hash", "scenarios/two-node-split-brain.yaml", "--seeds", "1..2")]
    public void It_plans_and_hands_over_as_with_the_jit(params string[] arguments) =>
        Assert.Equal(Run(native: "0", arguments), Run(native: "1", arguments));

    /// <summary>The kernel loads only an ELF file of the type ET_DYN at a random address.</summary>
    [Fact]
    public void It_is_position_independent()
    {
        const int typeAt = 16, dynamicType = 3;
        Run(native: "1", "--version");
        using var file = new BinaryReader(File.OpenRead(Path.Combine(Root, "artifacts/native/current/ocf")));
        Assert.Equal("\u007fELF"u8.ToArray(), file.ReadBytes(typeAt)[..4]);
        Assert.Equal(dynamicType, file.ReadUInt16());
    }

    [Fact]
    public void It_runs_a_node_and_asks_it()
    {
        var id = Environment.ProcessId;
        File.WriteAllText(At("cluster.yaml"), $$"""
            name: native
            key-file: key
            nodes:
              only: {address: 127.65.{{id / 250 % 250}}.{{id % 250 + 1}}}
            properties: {fencing-enabled: false}
            """);
        Run(native: "1", "node", "keygen", At("key"));
        string[] node =
        [
            "node", "run", "--config", At("cluster.yaml"), "--node", "only", "--data", At("data"),
            "--socket", At("node"),
        ];
        using var process = Start(native: "1", node);
        try
        {
            Run(native: "1", "wait", "quorate(only)", "--socket", At("node"));
            var said = Run(native: "1", "status", "-o", "oneline", "--socket", At("node"));
            Assert.StartsWith("CLUSTER OK", said);
        }
        finally
        {
            process.Kill();
            process.WaitForExit();
        }
    }

    private string At(string name) => Path.Combine(_folder.FullName, name);

    private static string Run(string native, params string[] arguments)
    {
        using var process = Start(native, arguments);
        var said = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.True(process.ExitCode == 0, $"ocf {string.Join(' ', arguments)}: {said}");
        return said;
    }

    private static Process Start(string native, string[] arguments)
    {
        var start = new ProcessStartInfo(Path.Combine(Root, "ocf"), arguments)
        {
            WorkingDirectory = Root,
            RedirectStandardOutput = true,
            Environment = { ["OCF_NATIVE"] = native },
        };
        return Process.Start(start) ?? throw new InvalidOperationException("ocf does not start");
    }

    private static string FolderOfThisFile([CallerFilePath] string file = "") => Path.GetDirectoryName(file) ?? ".";
}
