internal static class Outages
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static readonly Func<Cluster, Task>[] Calls =
    [
        it => it.GetMembershipAsync(), it => it.GetStatusAsync(), it => it.GetSurvivalAsync(Second),
        it => it.GetGroupServiceAsync(), it => it.ListGroupsAsync(), it => it.ListMembersAsync("g"),
        it => it.WhileQuorateAsync(_ => Task.CompletedTask), it => FirstAsync(it.WatchNumberedMembershipAsync()),
        it => FirstAsync(it.WatchLeaveAsync("p")), it => it.LeadAsync("e"), it => it.LeadAsync("e", Second),
        async it => await (await it.JoinAsync("g")).SendAsync("m"),
        async it => await (await it.JoinAsync("g", new GroupOptions { Handler = (_, _) => { } })).SendAsync("m"),
        async it => await FirstAsync((await it.ListenAsync("g")).ReadAsync()),
        it => it.JoinBarrierAsync("b", new()), it => it.JoinVotingAsync("v"),
        it => it.State.GetAsync("k"), it => it.State.ListKnownAsync(), it => it.State.SetAsync("k", "v"),
        it => FirstAsync(it.State.WatchAsync()), it => it.Locks.AcquireAsync("x"), it => it.Locks.TryAcquireAsync("x"),
        it => it.Locks.TryAcquireAsync("x", wait: TimeSpan.MaxValue), it => it.Locks.TryAdoptAsync("x"),
        it => it.Locks.PurgeAsync(), it => it.Locks.ListAsync(), it => it.Locks.OpenSpaceAsync("s"),
        it => it.Topic("t").PublishAsync("m"), it => it.Topic("t").OpenAsync(),
        it => FirstAsync(it.Topic("t").ReadAsync()), it => it.Queue("q").PutAsync("m"), it => it.Queue("q").JoinAsync(),
        it => it.Transactions.BeginAsync(), it => it.Transactions.AsStore("s").ListPreparedAsync(default),
        it => it.Orders.StandbyAsync(), it => it.Orders.SettleAsync(TimeSpan.FromHours(1)),
        it => it.Configuration.GetAsync(), it => it.Preview.LossAsync("n1"), it => it.Tickets.ListAsync(),
        it => it.Fencing.LifeOfAsync("n1"), it => FirstAsync(it.Fencing.TestDevicesAsync()),
        it => it.Liveness.GetAsync(), it => FirstAsync(it.Liveness.WatchAsync()),
        it => it.Health.Of("r").PinAsync(), it => FirstAsync(it.Health.TraceAsync("r")),
    ];

    public static Task EveryCallNamesAMissingSocket() => AllFailAsync("typo.sock");

    public static async Task EveryCallNamesAFrozenNode()
    {
        await Nodes.SignalAsync("STOP");
        await AllFailAsync("n1.sock");
        // By now the kernel's queue of connections is full.
        await AllFailAsync("n1.sock");
    }

    public static async Task HoldsEndWithAFrozenNodeAndCandidatesOutlastIt()
    {
        var cluster = new Cluster(new ClusterOptions { Socket = "n1.sock", SessionTimeout = 6 * Second });
        var (lead, hold) = (await cluster.LeadAsync("e"), await cluster.Locks.AcquireAsync("x"));
        var (other, group) = (await cluster.Locks.AcquireAsync("y"), await cluster.JoinAsync("g"));
        var worker = await cluster.Queue("q").JoinAsync();
        Task[] waiting = [cluster.LeadAsync("e"), cluster.Locks.AcquireAsync("x")];
        // A node that merely has nothing to send is not frozen.
        Assert.Null(await cluster.Locks.TryAcquireAsync("x", wait: 8 * Second));
        Assert.False(lead.Lost.IsCancellationRequested || hold.Lost.IsCancellationRequested);

        await Nodes.SignalAsync("STOP");
        await Task.WhenAll(
            FailsAsync(hold.ConvertAsync(LockMode.Null), "n1.sock"), FailsAsync(worker.TakeAsync(), "n1.sock"),
            FailsAsync(group.SendAsync(new byte[8 << 20]), "n1.sock"), other.DisposeAsync().AsTask(),
            Nodes.UntilAsync(lead.Lost), Nodes.UntilAsync(hold.Lost));
        Assert.Equal(Membership.Unknown, await cluster.WatchMembershipAsync().FirstAsync());
        foreach (var each in new IAsyncDisposable[] { lead, hold, group, worker }) await each.DisposeAsync();
        await Nodes.SignalAsync("CONT");
        await Task.WhenAll(waiting);
    }

    public static async Task ACancelledSendKeepsItsContent()
    {
        var group = await Nodes.At(1).JoinAsync("g");
        await group.SendAsync("first", default);
        await Nodes.SignalAsync("STOP");
        using var stop = new CancellationTokenSource();
        var content = new byte[4 << 20];
        var sending = group.SendAsync(content, stop.Token);
        await stop.CancelAsync();
        await Assert.ThrowsAsync<TaskCanceledException>(() => sending);
        Array.Fill(content, (byte)1);
        await Assert.ThrowsAsync<TaskCanceledException>(() => group.SendAsync("never sent", stop.Token));
        await Nodes.SignalAsync("CONT");
        await group.SendAsync("last");
        var messages = await group.ReadAsync().OfType<GroupMessage>().Take(3).ToListAsync();
        Assert.Equal((content.Length, "last"), (messages[1].Content.Span.Count((byte)0), messages[2].Text));
    }

    private static Task AllFailAsync(string socket) => Task.WhenAll(Calls.Select(call => FailsAsync(
        call(new Cluster(new ClusterOptions { Socket = socket, RequestTimeout = Second, SessionTimeout = Second })),
        socket)));

    private static async Task FailsAsync(Task call, string socket)
    {
        var fault = await Assert.ThrowsAnyAsync<Exception>(() => call);
        Assert.True(fault is NodeUnavailableException or OutcomeUnknownException, $"{fault}");
        Assert.True(fault.Message.Contains(socket), $"{fault}");
    }

    private static Task FirstAsync<T>(IAsyncEnumerable<T> items) => items.FirstAsync().AsTask();
}
