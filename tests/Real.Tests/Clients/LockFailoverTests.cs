using Ocf.Client;

namespace Ocf.Tests;

/// <summary>Three real nodes on this machine, each with a program that wants the same lock.</summary>
[Slow]
public sealed class LockFailoverTests : IDisposable
{
    private static readonly string[] Names = ["a", "b", "c"];

    private readonly TemporaryFolder _folder = new();
    private readonly List<OcfProgram> _nodes = [];

    public void Dispose()
    {
        foreach (var node in _nodes) node.Dispose();
        _folder.Dispose();
    }

    /// <summary>
    /// The node of the holder freezes. The lock has no new holder before the power switch has confirmed
    /// that the node is off, which here takes two seconds.
    /// </summary>
    [Fact]
    public async Task The_lock_of_a_frozen_node_waits_for_its_fencing()
    {
        await StartAsync("fencing: [{id: pdu, agent: fence_test}]");
        var frozen = await Locks(1).AcquireAsync("a");
        await using var other = await Locks(2).AcquireAsync("b");
        var next = Locks(0).AcquireAsync("a");
        await Task.Delay(500);
        Assert.False(next.IsCompleted);
        Signals.Send("STOP", $"{_nodes[1].Id}");
        await using var hold = await next.WaitAsync(TimeSpan.FromSeconds(60));
        Assert.True(File.Exists(_folder.At("b.off")), "the lock was granted before the node was off");
        Assert.True(hold.Token > frozen.Token);
        Assert.False(other.Lost.IsCancellationRequested);
        await frozen.DisposeAsync();
    }

    /// <summary>The candidate on the frozen node loses its place, and must get a new one.</summary>
    [Fact]
    public async Task Without_fencing_a_lock_and_a_lead_fail_over_and_the_thawed_holders_lose_them()
    {
        await StartAsync("properties: {fencing-enabled: false}");
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        await using var oldLock = await Locks(1).AcquireAsync("a", cancellation: limit.Token);
        await using var oldLead = await On(1).LeadAsync("e", cancellation: limit.Token);
        var candidate = On(1).LeadAsync("e", cancellation: limit.Token);

        Signals.Send("STOP", $"{_nodes[1].Id}");
        await using var newLock = await Locks(0).AcquireAsync("a", cancellation: limit.Token);
        await using (var newLead = await On(2).LeadAsync("e", cancellation: limit.Token))
        {
            Signals.Send("CONT", $"{_nodes[1].Id}");
            foreach (var lost in (CancellationToken[])[oldLock.Lost, oldLead.Lost])
                await Task.WhenAny(Task.Delay(Timeout.Infinite, lost)).WaitAsync(limit.Token);
            await using var afterRejoin = await Locks(1).AcquireAsync("b", cancellation: limit.Token);

            Assert.True(newLock.Token > oldLock.Token && newLead.Token > oldLead.Token);
            Assert.False(newLock.Lost.IsCancellationRequested || newLead.Lost.IsCancellationRequested);
            Assert.Null(await Locks(1).TryAcquireAsync("a", cancellation: limit.Token));
            Assert.False(candidate.IsCompleted);
        }

        await using var third = await candidate;
    }

    private Cluster On(int node) => new(_folder.At($"{Names[node]}.sock"));

    private ClusterLocks Locks(int node) => On(node).Locks;

    private async Task StartAsync(string fencing)
    {
        var id = Environment.ProcessId;
        var nodes = Names.Select((name, i) => $"  {name}: {{address: 127.{80 + i}.{id / 250 % 250}.{id % 250 + 1}}}\n");
        await File.WriteAllTextAsync(
            _folder.At("cluster.yaml"),
            $"name: locks\nkey-file: key\n{fencing}\nnodes:\n{string.Concat(nodes)}");
        (await OcfProgram.RunAsync(90, "node", "keygen", _folder.At("key"))).Dispose();
        _folder.Script("fence/fence_test", """
            cd "$(dirname "$0")/.."
            while IFS== read -r key value; do
                case $key in
                    action) action=$value ;;
                    port|plug) node=$value ;;
                esac
            done
            case $action in
                off) sleep 2; kill -9 $(cat $node.pid) && touch $node.off ;;
                status) [ ! -e $node.off ] || exit 2 ;;
            esac
            """);
        foreach (var name in Names)
        {
            var node = new OcfProgram(
                new DirectoryInfo(_folder.Path), "node", "run", "--config", "cluster.yaml", "--node", name,
                "--data", $"data-{name}", "--socket", _folder.At($"{name}.sock"), "--fence-agents", "fence");
            _nodes.Add(node);
            await File.WriteAllTextAsync(_folder.At($"{name}.pid"), $"{node.Id}");
        }

        await foreach (var membership in new Cluster(_folder.At("a.sock")).WatchMembershipAsync())
            if (membership.Members.Count == Names.Length)
                break;
    }
}
