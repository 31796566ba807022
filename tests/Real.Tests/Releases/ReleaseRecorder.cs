using Ocf.Client;

namespace Ocf.Tests;

/// <summary>Runs the program of each release that has no folder here, and keeps what it writes.</summary>
[Trait("run", "on-request")]
[Needs(Need.Git, Need.History)]
public sealed class ReleaseRecorder
{
    private static readonly string[] Nodes = ["a", "b", "c"];

    [Theory(Explicit = true), MemberData(nameof(Releases.All), MemberType = typeof(Releases))]
    public async Task Record(string release)
    {
        Assert.SkipWhen(File.Exists(Releases.Recording(release, "stores.tar.gz")), "it is recorded");
        var built = await Releases.BuildAsync(release);
        Directory.CreateDirectory(Releases.Recording(release, ""));
        File.WriteAllLines(Releases.Recording(release, "commands.txt"), ProgramSurface.CommandsOf(built.Folder));
        var keys = await ProgramSurface.KeysOfAsync(built.Folder, built.Program);
        File.WriteAllLines(Releases.Recording(release, "json-keys.txt"), keys);
        await RecordStoresAsync(release, built.Program);
    }

    /// <summary>Node c is fenced and has only a journal. The others compact their stores, and then crash.</summary>
    private static async Task RecordStoresAsync(string release, string program)
    {
        using var cluster = new ReleaseCluster(Nodes) { Program = program };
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
        cluster.Kill(Nodes);
        using var tar = new OcfProgram(
            "tar", new DirectoryInfo(cluster.At("")), "-czf", Releases.Recording(release, "stores.tar.gz"),
            "--exclude=agents", "--exclude=running", "a/data", "b/data", "c/data", "status.json");
        Assert.Equal(0, await tar.EndAsync(90));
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
