using Ocf.Client;
using Ocf.Events;
using Ocf.Hosting;

namespace Ocf.Tests;

/// <summary>A process is killed (SIGKILL) in the middle of 1,000 requests, each of which publishes an event.</summary>
[Slow]
public sealed class KilledProcessTests : IDisposable
{
    private const int Programs = 20;
    private const int RequestsOfEach = 50;
    private const string Key = "events/requests";

    private readonly TemporaryFolder _folder = new();
    private OcfProgram? _node;

    private string Socket => _folder.At("node");

    private Topic Topic =>
        new Cluster(new ClusterOptions { Socket = Socket, RequestTimeout = Polling.Limit }).Topic("requests");

    public void Dispose()
    {
        _node?.Dispose();
        _folder.Dispose();
    }

    /// <summary>Each request is done once and answered, or the program knows that it may be done.</summary>
    [Fact]
    public async Task A_node()
    {
        await StartAsync();
        var (done, unknown) = (new HashSet<string>(), new HashSet<string>());
        var killed = new TaskCompletionSource();
        var asking = Task.WhenAll(Enumerable.Range(0, Programs).Select(program => Task.Run(async () =>
        {
            for (var i = 0; i < RequestsOfEach; i++)
            {
                var text = $"{program}/{i}";
                var outcome = done;
                try
                {
                    await Topic.PublishAsync(text);
                }
                catch (OutcomeUnknownException)
                {
                    outcome = unknown;
                }

                lock (done) outcome.Add(text);
                await Task.Delay(50);
                // A slow machine must not miss the middle.
                if (i == RequestsOfEach - 10) await killed.Task;
            }
        })));
        await Polling.UntilAsync(() => done.Count > 300, "300 requests are answered");
        _node?.Kill();
        killed.SetResult();
        await StartAsync();
        await asking;
        Assert.Equal(Programs * RequestsOfEach, done.Count + unknown.Count);
        var published = await PublishedAsync();
        Assert.Equal(published.Distinct(), published);
        Assert.Subset(published.ToHashSet(), done);
    }

    /// <summary>What the node has begun is done once or not at all, and it answers others.</summary>
    [Fact]
    public async Task A_program()
    {
        await StartAsync();
        byte[][] requests = [.. Enumerable.Range(1000, Programs * RequestsOfEach).Select(call =>
            ClientFrames.Encode(new ClientAsk((ulong)call, Publishing($"{call}"))))];
        await File.WriteAllBytesAsync(_folder.At("requests"), [.. requests.SelectMany(bytes => bytes)]);
        var script = _folder.Script("program", $$"""
            exec perl -MSocket -e '
                socket($node, PF_UNIX, SOCK_STREAM, 0);
                connect($node, pack_sockaddr_un("{{Socket}}")) or die $!;
                open($requests, "<:raw", "{{_folder.At("requests")}}");
                while (read($requests, $next, {{requests[0].Length}})) {
                    syswrite($node, $next);
                    select(undef, undef, undef, 0.005);
                }
                sleep'
            """);
        using (var program = new OcfProgram(script, new DirectoryInfo(_folder.Path)))
        {
            using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(60));
            await foreach (var happened in Topic.ReadAsync(after: 0, timeout.Token))
                if (happened.Number == 300)
                    break;
            program.Kill();
            await program.EndAsync(5);
        }

        await Topic.PublishAsync("last");
        var published = await PublishedAsync();
        Assert.Equal(published.Distinct(), published);
        // The node may read what the program has left in its socket after this request.
        Assert.Contains("last", published);
        Assert.True(published.Length > 300);
    }

    private static PublishEvent Publishing(string text) =>
        new("requests", text, "", "", 0, null, text, TimeSpan.FromSeconds(30));

    private async Task<string[]> PublishedAsync() =>
        [.. (await new Cluster(Socket).State.ListAsync($"{Key}#")).Select(entry => entry.Value)];

    private async Task StartAsync()
    {
        if (_node is null)
        {
            // An address of the loopback that no other test binds.
            var id = Environment.ProcessId;
            await File.WriteAllTextAsync(_folder.At("cluster.yaml"), $$"""
                name: alone
                key-file: key
                nodes:
                  only: {address: 127.44.{{id / 250 % 250}}.{{id % 250 + 1}}}
                properties: {fencing-enabled: false}
                """);
            using var made = await OcfProgram.RunAsync(90, "node", "keygen", _folder.At("key"));
        }

        _node?.Dispose();
        _node = new OcfProgram(
            "node", "run", "--config", _folder.At("cluster.yaml"), "--node", "only", "--data", _folder.At("data"),
            "--socket", Socket);
        await new Cluster(Socket).State.SetAsync("is-ready", "");
    }
}
