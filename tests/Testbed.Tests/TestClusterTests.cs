using Ocf.Client;
using Ocf.Locks;
using Ocf.Testing;

namespace Ocf.Tests;

/// <summary>The real client library against the cluster that users get for their unit tests.</summary>
public sealed class TestClusterTests : IDisposable
{
    private readonly CancellationTokenSource _limit = new(TimeSpan.FromMinutes(3));
    private readonly TestCluster _cluster = new();

    private CancellationToken Limit => _limit.Token;

    public void Dispose()
    {
        TestContext.Current.TestOutputHelper?.WriteLine(_cluster.Log);
        _cluster.Dispose();
        _limit.Dispose();
    }

    [Theory, InlineData(1), InlineData(2), InlineData(16)]
    public async Task It_begins_with_quorum(int nodes)
    {
        using var cluster = new TestCluster(nodes);
        var membership = await cluster.Connect(cluster.Nodes[^1]).GetMembershipAsync(Limit);
        Assert.Equal((true, nodes), (membership.IsQuorate, membership.Members.Count));
    }

    [Theory, InlineData("partition"), InlineData("crash"), InlineData("disconnect")]
    public async Task A_fault_passes_lock_and_lead_on_and_spares_other_clients(string fault)
    {
        var (first, second) = (_cluster.Connect("n1"), _cluster.Connect("n2"));
        await using var other = await LockAsync(_cluster.Connect(fault == "disconnect" ? "n1" : "n3"), "other");
        await using var hold = await LockAsync(first);
        await using var lead = await first.LeadAsync("report", cancellation: Limit);

        if (fault == "partition") _cluster.Partition("n1");
        else if (fault == "crash") _cluster.Crash("n1");
        else _cluster.Disconnect(first);

        await Task.WhenAll(UntilAsync(hold.Lost), UntilAsync(lead.Lost));
        await using var nextHold = await LockAsync(second);
        await using var nextLead = await second.LeadAsync("report", cancellation: Limit);
        Assert.True(nextHold.Token > hold.Token && nextLead.Token > lead.Token);
        Assert.False(other.Lost.IsCancellationRequested);
    }

    [Fact]
    public async Task The_holder_on_a_paused_node_learns_of_its_loss_too_late()
    {
        var stale = _cluster.Connect("n1", new() { SessionTimeout = Timeout.InfiniteTimeSpan });
        await using var hold = await LockAsync(stale);
        _cluster.Pause("n1");
        await using var next = await LockAsync(_cluster.Connect("n2"));
        Assert.False(hold.Lost.IsCancellationRequested);
        _cluster.Resume("n1");
        await UntilAsync(hold.Lost);
    }

    [Fact]
    public async Task A_paused_node_answers_no_probe()
    {
        _cluster.Pause("n1");
        var client = _cluster.Connect("n1", new() { RequestTimeout = TimeSpan.FromMilliseconds(200) });
        var fault = await Assert.ThrowsAsync<NodeUnavailableException>(() => client.GetMembershipAsync(Limit));
        Assert.StartsWith("n1: the node has not answered in time", fault.Message);
    }

    [Fact]
    public async Task A_minority_has_no_quorum_and_catches_up_after_the_partition()
    {
        var isolated = _cluster.Connect("n3");
        _cluster.Partition("n3");
        await _cluster.SettleAsync(Limit);
        Assert.False((await isolated.GetMembershipAsync(Limit)).IsQuorate);
        await _cluster.Connect("n1").State.SetAsync("key", "value", Limit);
        Assert.Empty(await isolated.State.ListKnownAsync("key", Limit));

        _cluster.Heal();
        await _cluster.SettleAsync(Limit);
        Assert.True((await isolated.GetMembershipAsync(Limit)).IsQuorate);
        Assert.Equal("value", (await isolated.State.GetAsync("key", Limit))?.Value);
    }

    [Fact]
    public async Task Each_addition_counts_once_although_all_nodes_crash()
    {
        var options = new ClusterOptions { RequestTimeout = TimeSpan.FromMinutes(3) };
        var clients = _cluster.Nodes.Select(node => _cluster.Connect(node, options)).ToList();
        var additions = Enumerable.Range(0, 60).Select(i => clients[i % 3].State.AddAsync("sum", 1, Limit)).ToList();
        await Task.WhenAny(additions);
        foreach (var node in _cluster.Nodes) _cluster.Crash(node);
        await Assert.ThrowsAsync<NodeUnavailableException>(() => clients[0].GetMembershipAsync(Limit));
        foreach (var node in _cluster.Nodes) _cluster.Start(node);
        Assert.Equal(Enumerable.Range(1, 60).Select(sum => (long)sum), (await Task.WhenAll(additions)).Order());
    }

    [Fact]
    public async Task Groups_topics_and_transactions_work()
    {
        var (first, second) = (_cluster.Connect("n1"), _cluster.Connect("n2"));
        await using var receiver = await second.JoinAsync("chat", cancellation: Limit);
        await using var sender = await first.JoinAsync("chat", cancellation: Limit);
        var text = new string('x', 500_000);
        var sending = sender.SendAsync(text);
        Assert.Equal(text, (await receiver.ReadAsync(Limit).OfType<GroupMessage>().FirstAsync(Limit)).Text);
        await sending;

        await first.Topic("news").PublishAsync("hello");
        Assert.Equal("hello", (await second.Topic("news").ReadAsync(after: 0).FirstAsync(Limit)).Text);

        await using var transaction = await first.Transactions.BeginAsync();
        (await transaction.OpenAsync(await first.Transactions.OpenNodeStoreAsync())).Set("key", "value");
        await transaction.CommitAsync();
    }

    [Fact]
    public async Task A_configuration_adds_fencing_and_resources()
    {
        using var cluster = new TestCluster("""
            nodes: [alice, bob, carol]
            timing: {token: 250ms}
            fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 100ms}]
            resources: [{id: web, agent: "ocf:heartbeat:Dummy"}]
            """);
        var (alice, bob) = (cluster.Connect("alice"), cluster.Connect("bob"));
        Assert.Equal(["alice"], (await bob.GetStatusAsync(Limit)).Resources.Single().RunsOn);
        await alice.Orders.StandbyAsync();
        Assert.DoesNotContain("alice", (await bob.GetStatusAsync(Limit)).Resources.Single().RunsOn);

        await using var hold = await LockAsync(alice);
        cluster.Partition("alice");
        await using var next = await LockAsync(bob);
        await Assert.ThrowsAsync<NodeUnavailableException>(() => alice.GetMembershipAsync(Limit));
        cluster.Heal();
        cluster.Start("alice");
        await cluster.SettleAsync(Limit);
        Assert.Equal(3, (await alice.GetMembershipAsync(Limit)).Members.Count);
    }

    [Fact]
    public async Task Disposal_ends_holds_and_waits()
    {
        await using var hold = await LockAsync(_cluster.Connect("n1"));
        var waiting = LockAsync(_cluster.Connect("n2"));
        _cluster.Dispose();
        await UntilAsync(hold.Lost);
        Assert.Contains("has ended", (await Assert.ThrowsAsync<RequestRefusedException>(() => waiting)).Message);
        Assert.Throws<ObjectDisposedException>(_cluster.Heal);
    }

    [Fact]
    public async Task Mistakes_are_named()
    {
        Assert.Contains("only n1, n2, n3", Assert.Throws<ArgumentException>(() => _cluster.Crash("n4")).Message);
        Assert.Throws<ArgumentException>(() => _cluster.Partition());
        Assert.Throws<ArgumentException>(() => _cluster.Partition(_cluster.Nodes));
        Assert.Throws<ArgumentException>(() => _cluster.Disconnect(new Cluster("elsewhere")));
        Assert.Throws<ArgumentException>(() => _cluster.Connect("n1", new() { Socket = "elsewhere" }));
        Assert.Throws<ArgumentOutOfRangeException>(() => new TestCluster(0));
        var unread = Assert.Throws<ScenarioException>(() => new TestCluster("nodes: [a]\ntimming: {}"));
        Assert.Contains("the configuration:2:1", unread.Message);
        var refused = await Assert.ThrowsAsync<RequestRefusedException>(
            () => _cluster.Connect("n1").Configuration.GetAsync(Limit));
        Assert.Contains("no cluster file", refused.Message);
    }

    private Task<LockHold> LockAsync(Cluster client, string name = "order") =>
        client.Locks.AcquireAsync(name, LockMode.Exclusive, cancellation: Limit);

    private Task UntilAsync(CancellationToken lost) =>
        Task.WhenAny(Task.Delay(Timeout.Infinite, lost)).WaitAsync(Limit);
}
