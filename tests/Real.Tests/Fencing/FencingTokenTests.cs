namespace Ocf.Tests;

/// <summary>
/// Three real nodes, and a resource that writes to the reference storage with its fencing token.
/// <c>./test --release</c> keeps the first node frozen for a minute.
/// </summary>
[Collection(typeof(AloneCollection))]
[Slow]
public sealed class FencingTokenTests : IDisposable
{
    private static readonly string[] Names = ["a", "b", "c"];

    private static readonly TimeSpan Freeze = TimeSpan.FromSeconds(Sweep.IsRelease ? 60 : 0);

    private readonly TemporaryFolder _folder = new();
    private readonly List<OcfProgram> _nodes = [];

    public void Dispose()
    {
        foreach (var node in _nodes) node.Dispose();
        // An agent that was at work may yet begin a writer.
        while (Left() is { Length: > 0 } left)
            foreach (var process in left)
                Signals.Send("KILL", process);
        _folder.Dispose();
    }

    /// <summary>The power switch lies, so nothing but the token keeps the two writers apart.</summary>
    [Fact]
    public async Task What_a_node_writes_that_was_frozen_during_the_failover_is_refused()
    {
        await StartAsync();
        await Polling.UntilAsync(
            () => Accepted().Length > 0
                && new FileInfo(_folder.At("a.writer")) is { Exists: true, Length: > 0 },
            "the resource writes", 60);
        var old = Accepted()[^1];
        var writer = File.ReadAllText(_folder.At("a.writer")).Trim();
        Signals.Send("STOP", $"-{writer}");
        var frozen = Task.Delay(Freeze, TestContext.Current.CancellationToken);
        Signals.Send("STOP", $"{_nodes[0].Id}");
        await Polling.UntilAsync(() => Accepted()[^1] > old, "another node writes", 60);
        await frozen;
        Signals.Send("CONT", $"-{writer}");
        await Polling.UntilAsync(() => Lines("refused").Length > 0, "the old writer is refused");
        Signals.Send("CONT", $"{_nodes[0].Id}");
        Assert.All(Lines("refused"), token => Assert.Equal($"{old}", token));
        using var late = await OcfProgram.RunAsync(
            60, "fence", "storage", "ask", _folder.At("storage"), "deny", "writer", $"{old}", "b");
        Assert.Contains($"refused: token {old} is older", late.Error);
        var accepted = Accepted();
        Assert.Equal(accepted.Order(), accepted);
        await _nodes[0].UntilLoggedAsync("it restarts as a new incarnation");
    }

    /// <summary>Processes that work in the folder of this test.</summary>
    private string[] Left() =>
    [
        .. from process in Directory.GetDirectories("/proc")
           where new DirectoryInfo($"{process}/cwd").LinkTarget == _folder.Path
           select Path.GetFileName(process),
    ];

    private ulong[] Accepted() => [.. Lines("storage").Select(line => ulong.Parse(line.Split(' ')[2]))];

    private string[] Lines(string file) =>
        File.Exists(_folder.At(file)) ? File.ReadAllText(_folder.At(file)).Split('\n')[..^1] : [];

    private async Task StartAsync()
    {
        var id = Environment.ProcessId;
        var nodes = Names.Select(
            (name, i) => $"  {name}: {{address: 127.{100 + i}.{id / 250 % 250}.{id % 250 + 1}}}\n");
        await File.WriteAllTextAsync(
            _folder.At("cluster.yaml"),
            "name: tokens\nkey-file: key\nfencing: [{id: pdu, agent: fence_liar}]\n"
            + "resources: [{id: writer, agent: \"ocf:test:writer\", prefer: {a: 100}}]\n"
            + $"nodes:\n{string.Concat(nodes)}");
        (await OcfProgram.RunAsync(90, "node", "keygen", _folder.At("key"))).Dispose();
        _folder.Script("fence/fence_liar", $$"""
            while IFS== read -r key value; do
                case $key in
                    action) action=$value ;;
                    nodename) off={{_folder.Path}}/$value.off ;;
                esac
            done
            case $action in
                off) touch "$off" ;;
                status) [ ! -e "$off" ] || exit 2 ;;
            esac
            """);
        _folder.Script("store", $$"""
            cd {{_folder.Path}}
            exec perl -MIO::Socket::UNIX -e '
                $token = $ENV{OCF_TOKEN};
                select undef, undef, undef, 0.05 until $storage = IO::Socket::UNIX->new("storage.sock");
                print $storage "set-group writer $token\n";
                while (<$storage>) {
                    system "echo $token >> refused" unless /^ok/;
                    select undef, undef, undef, 0.05;
                    print $storage "write writer $token $ENV{OCF_RESKEY_CRM_meta_on_node} data\n";
                }'
            """);
        _folder.Script("ocf/resource.d/test/writer", $$"""
            cd {{_folder.Path}}
            writer=$OCF_RESKEY_CRM_meta_on_node.writer
            case $1 in
                monitor) [ -e $writer ] && kill -0 $(cat $writer) 2> /dev/null || exit 7 ;;
                start)
                    setsid ./store < /dev/null > /dev/null 2>&1 &
                    echo $! > $writer
                    ;;
                stop) [ ! -e $writer ] || { kill -9 -- -$(cat $writer); rm $writer; } ;;
            esac
            """);
        foreach (var name in Names)
            _nodes.Add(new OcfProgram(
                new DirectoryInfo(_folder.Path), "node", "run", "--config", "cluster.yaml", "--node", name,
                "--data", $"data-{name}", "--socket", _folder.At($"{name}.sock"), "--fence-agents", "fence",
                "--agents", "ocf"));
        _nodes.Add(new OcfProgram("fence", "storage", "serve", _folder.At("storage")));
    }
}
