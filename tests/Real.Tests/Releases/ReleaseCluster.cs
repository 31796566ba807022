using System.Formats.Tar;
using System.IO.Compression;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>
/// Node processes of any release on the loopback, with mock agents. It uses only what all releases understand. The
/// recorded stores belong to this cluster file, so the order of its nodes, devices and resources must stay.
/// </summary>
internal sealed class ReleaseCluster : IDisposable
{
    /// <summary>A recorded store names its ports, which another test may have by now on the usual address.</summary>
    public const string RecordedAddress = "127.61.0.1";

    private const string Agent = """
        state=$OCF_ROOT/$OCF_RESOURCE_INSTANCE.runs
        case $1 in
            meta-data) echo '<resource-agent name="Mock"><version>1.0</version><parameters/><actions>
                <action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
                <action name="monitor" timeout="20s"/></actions></resource-agent>' ;;
            start) touch "$state" "$OCF_ROOT/../../$OCF_RESOURCE_INSTANCE.was-started" ;;
            stop) rm -f "$state" ;;
            monitor) [ -e "$state" ] || exit 7 ;;
        esac
        """;

    // Its first attempt fails, with a long text of two-byte characters. The test itself ends the target.
    private const string Switch = """
        cd "${0%/*}"
        while IFS== read -r key value; do case $key in action) action=$value ;; plug) node=$value ;; esac; done
        case $action in
            off) if mkdir was-used 2> /dev/null; then printf 'ü%.0s' $(seq 700) >&2; exit 1; fi; touch "$node.off" ;;
            on) rm -f "$node.off" ;;
            status) [ ! -e "$node.off" ] || exit 2 ;;
        esac
        """;

    private readonly TemporaryFolder _folder = new();
    private readonly Dictionary<string, OcfProgram> _nodes = [];

    public ReleaseCluster(params string[] nodes)
        : this("127.0.0.1", nodes)
    {
    }

    public ReleaseCluster(string address, string[] nodes)
    {
        var addresses = nodes.Select(node => $"{node}: {{address: {address}, port: {FreePort.Take()}}}");
        Configuration = $$$"""
            name: kept
            key-file: ../key
            nodes: {{{{string.Join(", ", addresses)}}}}
            timing: {token: 3s}
            fencing: [{id: pdu, agent: fence_mock, targets: all}]
            resources:
              - {id: web, group: [{id: vip, agent: "ocf:test:Mock"}, {id: httpd, agent: "ocf:test:Mock"}]}
              - {id: batch, agent: "ocf:test:Mock"}
              - {id: spare, agent: "ocf:test:Mock", meta: {target-role: Stopped}}

            """;
        ClusterKey.Create(At("key"));
        _folder.Script("fence_mock", Switch);
        foreach (var node in nodes)
        {
            Directory.CreateDirectory(At($"{node}/agents/resource.d/test"));
            _folder.Script($"{node}/agents/resource.d/test/Mock", Agent);
            File.WriteAllText(At($"{node}/cluster.yaml"), Configuration);
        }
    }

    /// <summary>The program for the next start or command.</summary>
    public string Program { get; set; } = OcfProgram.Tested;

    public string Configuration { get; }

    public bool HasFenced => Directory.Exists(At("was-used"));

    public OcfProgram this[string node] => _nodes[node];

    public string At(string name) => _folder.At(name);

    public string SocketOf(string node) => At($"{node}/socket");

    public bool Runs(string resource, string node) => File.Exists(At($"{node}/agents/{resource}.runs"));

    public string[] CommandOf(string node) =>
    [
        Program, "node", "run", "--config", At($"{node}/cluster.yaml"), "--node", node, "--data", At($"{node}/data"),
        "--socket", SocketOf(node), "--agents", At($"{node}/agents"), "--fence-agents", _folder.Path,
        "--log-format", "json",
    ];

    public OcfProgram Start(string node, string[] command)
    {
        Kill(node);
        return _nodes[node] = new OcfProgram(command[0], new DirectoryInfo(_folder.Path), command[1..]);
    }

    public Task StartAsync(params string[] nodes)
    {
        foreach (var node in nodes) Start(node, CommandOf(node));
        return Task.WhenAll(nodes.Select(node => UntilLoggedAsync(node, "data in")));
    }

    public void Kill(params string[] nodes)
    {
        foreach (var node in nodes)
            if (_nodes.Remove(node, out var process))
                process.Dispose();
    }

    /// <summary>Ends all processes as a crash would, and records these files of theirs.</summary>
    public async Task RecordAsync(string release, string archive, params string[] files)
    {
        Kill([.. _nodes.Keys]);
        using var tar = new OcfProgram(
            "tar", new DirectoryInfo(_folder.Path),
            ["-czf", Releases.Recording(release, archive), "--exclude=agents", "--exclude=running", .. files]);
        Assert.Equal(0, await tar.EndAsync(90));
    }

    /// <summary>Puts the files in place that a release has written.</summary>
    public void Restore(string release, string archive = "stores.tar.gz")
    {
        using var files = new GZipStream(
            File.OpenRead(Releases.Recording(release, archive)), CompressionMode.Decompress);
        TarFile.ExtractToDirectory(files, _folder.Path, overwriteFiles: true);
    }

    /// <summary>Runs a command against a node; returns its output.</summary>
    public Task<string> RunAsync(string node, string command) => RunAsync($"{command} --socket {node}/socket");

    /// <summary>Runs a command in the cluster's folder; returns its output.</summary>
    public async Task<string> RunAsync(string command)
    {
        using var run = new OcfProgram(Program, new DirectoryInfo(_folder.Path), command.Split(' '));
        Assert.True(await run.EndAsync(70) == 0, $"{command}: {run}");
        return run.Output.Trim();
    }

    /// <summary>Sends one line of JSON to the control socket; returns the answer.</summary>
    public async Task<JsonNode> AskAsync(string node, string request)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(SocketOf(node)));
        await socket.SendAsync(Encoding.UTF8.GetBytes(request + "\n"));
        using var answers = new StreamReader(new NetworkStream(socket));
        return JsonNode.Parse((await answers.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(70)))!)!;
    }

    public async Task<JsonNode> StatusAsync(string node) => (await AskAsync(node, """{"do":"status"}"""))["status"]!;

    public Task UntilQuorateAsync(string node, int members) => UntilAsync(
        node, $"{members} members have quorum",
        status => status["view"]?["members"]?.AsArray().Count == members && (bool)status["quorate"]!);

    public Task UntilAsync(string node, string what, Func<JsonNode, bool> holds) =>
        Polling.UntilAsync(async () => holds(await StatusAsync(node)), what, 60);

    public async Task UntilLoggedAsync(string node, string text)
    {
        await Polling.UntilAsync(() => this[node].Error.Contains(text) || this[node].HasExited, text, 60);
        Assert.False(this[node].HasExited, this[node].ToString());
    }

    /// <summary>Makes each kind of decision that the first release has, on the running nodes a, b and c.</summary>
    public async Task DecideAsync()
    {
        await UntilQuorateAsync("a", 3);
        await RunAsync("a", "node standby c");
        await RunAsync("a", "resource disable batch");
        await RunAsync("a", "resource enable spare");
        await AskAsync("a", """{"do":"move","resource":"web","node":"b"}""");
        await Polling.UntilAsync(() => Runs("httpd", "b") && !Runs("batch", "a") && !Runs("batch", "b"), "done", 60);
        File.Delete(At("batch.was-started"));
    }

    /// <summary>Asserts that the decisions of <see cref="DecideAsync"/> are in force.</summary>
    public async Task AssertDecisionsAsync(string node)
    {
        await Polling.UntilAsync(() => Runs("httpd", "b") && (Runs("spare", "a") || Runs("spare", "b")), "runs", 60);
        var status = await StatusAsync(node);
        Assert.Equal(["c"], status["standby"]!.AsArray().GetValues<string>());
        Assert.Equal(["web b"], status["moves"]!.AsArray().Select(move => $"{move!["resource"]} {move["node"]}"));
        Assert.False(File.Exists(At("batch.was-started")));
    }

    public async Task FenceAsync(string node)
    {
        Kill(node);
        foreach (var other in _nodes.Keys.Where(each => File.Exists(SocketOf(each))))
            await UntilAsync(other, "it is fenced", status => $"{status["fencing"]!["history"]}".Contains("confirmed"));
    }

    public void Dispose()
    {
        foreach (var node in _nodes.Values) TestContext.Current.TestOutputHelper?.WriteLine(node.Error);
        Kill([.. _nodes.Keys]);
        // An agent of a killed node may still write here.
        using var remove = System.Diagnostics.Process.Start("rm", ["-rf", _folder.Path]);
        remove.WaitForExit();
    }
}
