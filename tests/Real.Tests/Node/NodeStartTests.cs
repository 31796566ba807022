using System.Diagnostics;

namespace Ocf.Tests;

/// <summary>What <c>ocf node run</c> finds at its start, and says with its remedy.</summary>
public sealed class NodeStartTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public NodeStartTests()
    {
        _folder.Script("ocf/resource.d/test/still", """
            case $1 in
                monitor) [ -e "$OCF_RESKEY_state" ] || exit 7 ;;
                start) touch "$OCF_RESKEY_state" ;;
                stop) rm -f "$OCF_RESKEY_state" ;;
            esac
            """);
        var id = Environment.ProcessId;
        var state = _folder.At("state");
        File.WriteAllText(_folder.At("cluster.yaml"), $$"""
            name: alone
            key-file: key
            nodes:
              only: {address: 127.46.{{id / 250 % 250}}.{{id % 250 + 1}}}
            properties: {fencing-enabled: false}
            resources:
              - id: still
                agent: "ocf:test:still"
                params: {state: "{{state}}"}
              - {id: gone, agent: "ocf:test:absent"}
            """);
        using var made = OcfProgram.RunAsync(90, "node", "keygen", _folder.At("key")).Result;
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Relative_paths_mean_what_they_mean_to_the_caller()
    {
        using var node = Start("data", "control.sock", "ocf");
        await Polling.UntilAsync(() => File.Exists(_folder.At("state")) || node.HasExited, "the resource is started");
        Assert.False(node.HasExited, node.ToString());
        Assert.True(File.Exists(_folder.At("data/journal")));
        using var status = await OcfProgram.RunAsync(90, "status", "--socket", _folder.At("control.sock"));
        Assert.Contains("still\t(ocf:test:still):\t Start", status.Output);
    }

    [Fact]
    public async Task A_missing_agent_is_told_at_the_start_and_in_the_status()
    {
        using var node = Start(_folder.At("data"), _folder.At("control.sock"), _folder.At("ocf"));
        await Polling.UntilAsync(() => File.Exists(_folder.At("state")) || node.HasExited, "the other one is started");
        var path = _folder.At("ocf/resource.d/test/absent");
        var sentence = $"resource agent ocf:test:absent, of gone: {path} is not installed";
        await node.UntilLoggedAsync(sentence);
        foreach (var format in new[] { "text", "json", "xml", "oneline" })
        {
            using var status = await OcfProgram.RunAsync(
                90, "status", "-o", format, "--socket", _folder.At("control.sock"));
            Assert.Contains(sentence, status.Output);
        }
    }

    [Fact]
    public async Task A_misspelt_parameter_is_told_before_the_agent_needs_it()
    {
        _folder.Script("ocf/resource.d/test/absent", ModelAgent.Body());
        var file = _folder.At("cluster.yaml");
        var text = await File.ReadAllTextAsync(file);
        await File.WriteAllTextAsync(file, text.Replace("test:absent\"}", "test:absent\", params: {fil: x}}"));
        using var node = Start(_folder.At("data"), _folder.At("control.sock"), _folder.At("ocf"));
        const string sentence = "resource agent ocf:test:absent, of gone: there is no parameter 'fil'";
        await Polling.UntilAsync(() => node.Error.Contains(sentence) || node.HasExited, "it is told");
        using var status = await OcfProgram.RunAsync(90, "status", "--socket", _folder.At("control.sock"));
        Assert.Contains(sentence, status.Output);
        using var line = await OcfProgram.RunAsync(
            90, "status", "-o", "oneline", "--socket", _folder.At("control.sock"));
        Assert.Contains(sentence, line.Output);
    }

    [Fact]
    public async Task A_command_that_is_done_in_vain_says_why()
    {
        using var node = Start(_folder.At("data"), _folder.At("control.sock"), _folder.At("ocf"));
        await Polling.UntilAsync(() => File.Exists(_folder.At("state")) || node.HasExited, "the other one is started");
        using var enabled = await OcfProgram.RunAsync(
            60, "resource", "enable", "gone", "--socket", _folder.At("control.sock"));
        Assert.StartsWith(
            "enable gone: nothing to change, but no node may run it: only cannot run gone (", enabled.Output);
        using var other = await OcfProgram.RunAsync(
            60, "resource", "enable", "still", "--socket", _folder.At("control.sock"));
        Assert.Equal("enable still: nothing to change\n", other.Output);
    }

    /// <summary>Scripts give an order without looking first, so it is no error.</summary>
    [Fact]
    public async Task A_command_that_finds_nothing_to_change_says_so_and_succeeds()
    {
        using var node = Start(_folder.At("data"), _folder.At("control.sock"), _folder.At("ocf"));
        await Polling.UntilAsync(() => File.Exists(_folder.At("state")) || node.HasExited, "the other one is started");
        using var needless = new OcfProgram("node", "unstandby", "--socket", _folder.At("control.sock"));
        Assert.Equal((0, "unstandby: nothing to change\n"), (await needless.EndAsync(60), needless.Output));
    }

    [Theory]
    [InlineData("journal", "the store cannot be opened")]
    [InlineData("lock", "is a folder; move it away")]
    [InlineData("snapshot", "the store cannot be opened")]
    public async Task A_folder_in_the_place_of_a_file_is_named(string file, string words)
    {
        Directory.CreateDirectory(_folder.At("data/" + file));
        using var node = Start(_folder.At("data"), _folder.At("control.sock"), _folder.At("ocf"));
        Assert.Contains(await node.EndAsync(90), new[] { 74, 78 });
        Assert.Contains(words, node.Error);
        Assert.Contains(_folder.At("data"), node.Error);
    }

    [Fact]
    public async Task A_folder_in_the_place_of_the_cluster_file_is_named()
    {
        using var node = await OcfProgram.RunAsync(90, "node", "run", "--config", _folder.Path);
        Assert.Contains($"{_folder.Path}: this is a directory, not a cluster file", node.Error);
    }

    [Fact]
    public async Task A_cluster_file_whose_key_is_missing_is_good_with_a_warning()
    {
        File.Delete(_folder.At("key"));
        using var check = await OcfProgram.RunAsync(90, "sim", "validate", _folder.At("cluster.yaml"));
        Assert.Contains("1 good, 0 bad", check.Output);
        Assert.Contains($"for a new cluster make one with: ocf node keygen {_folder.At("key")}", check.Error);
    }

    [Fact]
    public async Task A_number_that_the_store_knows_another_node_by_is_refused()
    {
        var file = _folder.At("cluster.yaml");
        var former = "  former: {address: 127.46.0.1, votes: 0, number: 7}\nproperties:";
        var text = File.ReadAllText(file).Replace("properties:", former);
        File.WriteAllText(file, text);
        var journal = _folder.At("data/journal");
        using (var node = Start(_folder.At("data"), _folder.At("control.sock"), _folder.At("ocf")))
            await Polling.UntilAsync(
                () => node.HasExited || (File.Exists(journal) && new FileInfo(journal).Length > 40), "the first start");
        File.WriteAllText(file, text.Replace("former", "newcomer"));
        using var again = Start(_folder.At("data"), _folder.At("control.sock"), _folder.At("ocf"));
        Assert.Equal(74, await again.EndAsync(90));
        Assert.Contains("number 7 was that of node former and is now that of newcomer", again.Error);
    }

    [Fact]
    public async Task A_socket_with_too_long_a_path_is_refused_with_the_limit()
    {
        using var node = Start(_folder.At("data"), _folder.At(new string('s', 120)), _folder.At("ocf"));
        Assert.Equal(78, await node.EndAsync(90));
        Assert.Contains("a socket's path has at most 107 bytes", node.Error);
    }

    [Fact]
    [Needs(Need.Namespaces)]
    public async Task A_full_disk_is_told_as_such()
    {
        var disk = Directory.CreateDirectory(_folder.At("disk")).FullName;
        await RunAsync("mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", disk);
        try
        {
            await File.WriteAllBytesAsync(Path.Combine(disk, "ballast"), new byte[64 << 10]);
            using var node = Start(disk, _folder.At("control.sock"), _folder.At("ocf"));
            Assert.Equal(74, await node.EndAsync(90));
            Assert.Contains("space", node.Error);
            Assert.Contains(disk, node.Error);
        }
        finally
        {
            await RunAsync("umount", disk);
        }
    }

    private static async Task RunAsync(string program, params string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        await process.WaitForExitAsync();
        Assert.Equal(0, process.ExitCode);
    }

    private OcfProgram Start(string data, string socket, string agents) => new(
        new DirectoryInfo(_folder.Path),
        "node", "run", "--config", _folder.At("cluster.yaml"), "--node", "only", "--data", data, "--socket", socket,
        "--agents", agents);
}
