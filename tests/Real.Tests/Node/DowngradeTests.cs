using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>An earlier release starts on the store of today's.</summary>
[Slow]
[Needs(Need.Git, Need.History)]
public sealed class DowngradeTests : IDisposable
{
    private static readonly string Risen = $"the cluster is at protocol level {ProtocolLevel.Newest}";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory, MemberData(nameof(Releases.Upgradable), MemberType = typeof(Releases))]
    public async Task A_store_of_a_newer_level_is_refused_and_left_as_it_is(string release)
    {
        var earlier = await PrepareAsync(release, "only");
        using (var newer = Start(OcfProgram.Tested))
        {
            await SaysAsync(newer, Risen);
            newer.Interrupt();
            Assert.Equal(0, await newer.EndAsync(90));
        }

        var before = Contents();
        using var older = Start(earlier);
        Assert.Equal(74, await older.EndAsync(90));
        Assert.Matches("run the newer release again|it was written by a newer one, run that", older.Error);
        Assert.Equal(before, Contents());
    }

    [Theory, MemberData(nameof(Releases.Upgradable), MemberType = typeof(Releases))]
    public async Task An_upgrade_can_be_taken_back_while_another_node_lacks_it(string release)
    {
        var earlier = await PrepareAsync(release, "only", "another");
        using (var newer = Start(OcfProgram.Tested))
        {
            await SaysAsync(newer, "only coordinates");
            Assert.DoesNotContain(Risen, newer.Error);
        }

        using var older = Start(earlier);
        await SaysAsync(older, "only coordinates");
    }

    [Theory, MemberData(nameof(Releases.Upgradable), MemberType = typeof(Releases))]
    public async Task An_upgrade_of_all_nodes_can_be_taken_back_while_the_level_is_held(string release)
    {
        var held = Releases.LevelOf(release);
        var earlier = await PrepareAsync(release, "only");
        using (var newer = Start(OcfProgram.Tested, "--max-protocol-level", $"{held}"))
        {
            await SaysAsync(newer, $"the cluster is at protocol level {held}");
            await new Client.Cluster(_folder.At("s")).State.SetAsync("written", "by the newer one");
        }

        using var older = Start(earlier);
        await SaysAsync(older, "only coordinates");
        using var read = await OcfProgram.RunAsync(60, "state", "get", "written", "--socket", _folder.At("s"));
        Assert.Equal("by the newer one\n", read.Output);
    }

    private static async Task SaysAsync(OcfProgram node, string words)
    {
        await Polling.UntilAsync(() => node.Error.Contains(words) || node.HasExited, words);
        Assert.False(node.HasExited, node.ToString());
    }

    /// <returns>The program of the earlier release.</returns>
    private async Task<string> PrepareAsync(string release, params string[] nodes)
    {
        var built = await Releases.BuildAsync(release);
        var id = Environment.ProcessId;
        var lines = nodes.Select((node, i) =>
            $"  {node}: {{address: 127.{47 + i}.{id / 250 % 250}.{id % 250 + 1}}}\n");
        await File.WriteAllTextAsync(
            _folder.At("cluster.yaml"),
            $"name: few\nkey-file: key\nnodes:\n{string.Concat(lines)}properties: {{fencing-enabled: false}}\n");
        using var made = await OcfProgram.RunAsync(90, "node", "keygen", _folder.At("key"));
        return built.Program;
    }

    private OcfProgram Start(string program, params string[] options) => new(
        program, new DirectoryInfo(_folder.Path),
        ["node", "run", "--config", "cluster.yaml", "--node", "only", "--data", "data", "--socket", "s", .. options]);

    /// <summary>But for the lock, which names the process that tried last.</summary>
    private string[] Contents() =>
    [
        .. Directory.GetFiles(_folder.At("data")).Where(file => Path.GetFileName(file) != "lock")
            .Order(StringComparer.Ordinal)
            .Select(file => $"{Path.GetFileName(file)} {Convert.ToHexString(File.ReadAllBytes(file))}"),
    ];
}
