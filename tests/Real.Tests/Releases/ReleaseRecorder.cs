using Ocf.Client;

namespace Ocf.Tests;

/// <summary>Runs the program of each release for the recordings that its folder lacks.</summary>
[Trait("run", "on-request")]
[Needs(Need.Git, Need.History, Need.Compiler)]
public sealed class ReleaseRecorder
{
    private static readonly string[] Nodes = ["a", "b", "c"];

    [Theory(Explicit = true), MemberData(nameof(Releases.All), MemberType = typeof(Releases))]
    public async Task Record(string release)
    {
        var level = Releases.LevelOf(release);
        // From level 3 on the simulator and the monitor are programs of their own, and the testbed's folder has all.
        var project = level < 3 ? "Cli" : "Testbed";
        var tree = Releases.Of(release).Folder;
        var program = $"{tree}/src/{project}/bin/Release/net11.0/ocf";
        (int Since, string File, Func<string, Task> Record)[] recordings =
        [
            (0, "commands.txt", file => File.WriteAllLinesAsync(file, ProgramSurface.CommandsOf(tree))),
            (0, "json-keys.txt", file => WriteAsync(file, ProgramSurface.KeysOfAsync(tree, program))),
            (0, "stores.tar.gz", _ => RecordStoresAsync(release, program)),
            (3, "arbiter.tar.gz", _ => RecordWitnessAsync(release, program, WitnessedPair.Arbiter)),
            (3, "disk.tar.gz", _ => RecordWitnessAsync(release, program, WitnessedPair.Disk)),
            (3, "ocf.proto", CopyFromManualAsync),
            (3, "c-symbols.txt", _ => RecordSymbolsAsync(release, tree)),
            (4, "ocf_v1.proto", CopyFromManualAsync),
            (4, "python-api.txt", file => WriteAsync(file, ProgramSurface.PythonApiOfAsync(tree))),
            (4, "ansible-variables.txt", file => File.WriteAllLinesAsync(file, ProgramSurface.RoleVariablesOf(tree))),
            (4, ReleasedDatabaseTests.Archive, _ => ReleasedDatabaseTests.RunAsync("record", release, program)),
        ];
        var missing = Array.FindAll(
            recordings, each => each.Since <= level && !File.Exists(Releases.Recording(release, each.File)));
        Assert.SkipWhen(missing is [], "it is recorded");
        await Releases.BuildAsync(release, project);
        Directory.CreateDirectory(Releases.Recording(release, ""));
        foreach (var each in missing) await each.Record(Releases.Recording(release, each.File));

        Task CopyFromManualAsync(string file) =>
            File.WriteAllBytesAsync(file, File.ReadAllBytes($"{tree}/docs/{Path.GetFileName(file)}"));
    }

    private static async Task WriteAsync(string file, Task<SortedSet<string>> lines) =>
        File.WriteAllLines(file, await lines);

    /// <summary>Node c is fenced and has only a journal. The others compact their stores, and then crash.</summary>
    private static async Task RecordStoresAsync(string release, string program)
    {
        using var cluster = new ReleaseCluster(ReleaseCluster.RecordedAddress, Nodes) { Program = program };
        await cluster.StartAsync(Nodes);
        await cluster.DecideAsync();
        if (release != Releases.First) await WriteClientDataAsync(cluster);
        await cluster.FenceAsync("c");
        await cluster.RunAsync("a", "resource enable batch");
        while (!Nodes[..2].All(node => File.Exists(cluster.At($"{node}/data/snapshot"))))
        {
            if (release == Releases.First) await cluster.AskAsync("a", """{"do":"standby","node":"c"}""");
            else await cluster.RunAsync("a", $"state set filler {new string('x', 30_000)}");
        }

        // So the journal overrules the snapshot.
        await cluster.RunAsync("a", "resource disable batch");
        foreach (var node in Nodes[..2])
            await cluster.UntilAsync(node, "batch is disabled", status => (bool)status["groups"]![1]!["disabled"]!);
        File.WriteAllText(cluster.At("status.json"), $"{await cluster.StatusAsync("a")}\n");
        if (Releases.LevelOf(release) >= 3)
        {
            await cluster.RunAsync("a", "cluster backup backup");
            File.Copy(cluster.At("backup"), Releases.Recording(release, "cluster.backup"));
        }

        await cluster.RecordAsync(release, "stores.tar.gz", "a/data", "b/data", "c/data", "status.json");
    }

    /// <summary>Node b is lost, and a wins the vote and writes alone.</summary>
    private static async Task RecordWitnessAsync(string release, string program, string witness)
    {
        using var pair = new WitnessedPair();
        var (cluster, hasArbiter) = (pair.Cluster, witness == WitnessedPair.Arbiter);
        cluster.Program = program;
        await cluster.StartAsync("a", "b");
        await cluster.UntilQuorateAsync("a", 2);
        await (hasArbiter ? pair.AddArbiterAsync() : pair.AddDiskAsync());
        if (hasArbiter) await pair.StartMonitorAsync();
        await cluster.FenceAsync("b");
        await cluster.RunAsync("a", "state set written alone");
        string[] files = ["key", "a/cluster.yaml", "a/data", "b/cluster.yaml", "b/data", witness];
        if (hasArbiter)
        {
            await Polling.UntilAsync(() => pair.AlertsDelivered > 0, "an alert is delivered");
            File.WriteAllLines(cluster.At("events.json"), await pair.EventsAsync());
            File.WriteAllLines(Releases.Recording(release, "witness-json-keys.txt"), await pair.JsonKeysAsync());
            files = [.. files, "monitor", "events.json"];
        }

        await cluster.RecordAsync(release, $"{witness}.tar.gz", files);
    }

    private static async Task RecordSymbolsAsync(string release, string tree)
    {
        using var folder = new TemporaryFolder();
        using var list = new OcfProgram("/bin/sh", new DirectoryInfo(folder.Path), "-ec", $"""
            '{tree}/package' --output . c > log 2>&1
            tar -xf libocf-*.tar.gz --strip-components=1
            '{Beside.Me("c-symbols.sh")}' .
            """);
        Assert.True(await list.EndAsync(3600) == 0, $"{list}{File.ReadAllText(folder.At("log"))}");
        File.WriteAllText(Releases.Recording(release, "c-symbols.txt"), list.Output);
    }

    private static async Task WriteClientDataAsync(ReleaseCluster cluster)
    {
        File.WriteAllText(cluster.At("a/next.yaml"), cluster.Configuration + "properties: {fencing-timeout: 50s}\n");
        string[] commands =
        [
            "config apply a/next.yaml", "state set greeting hello", "state add counter 41",
            "node attribute rack r7", "event create news", "event publish news first",
        ];
        foreach (var command in commands) await cluster.RunAsync("a", command);
        var transactions = new Cluster(cluster.SocketOf("a")).Transactions;
        await using var transaction = await transactions.BeginAsync();
        (await transaction.OpenAsync(await transactions.OpenNodeStoreAsync())).Set("alice", "10");
        await transaction.CommitAsync();
    }
}
