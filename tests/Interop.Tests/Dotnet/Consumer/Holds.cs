internal static class Holds
{
    private static readonly TimeSpan Lease = TimeSpan.FromMinutes(10);

    public static async Task ATryNamesAMistypedSocket()
    {
        var locks = new Cluster("typo.sock").Locks;
        var waiting = locks.AcquireAsync("x");
        var fault = await Assert.ThrowsAsync<NodeUnavailableException>(() => locks.TryAcquireAsync("x"));
        Assert.Contains("typo.sock", fault.Message);
        Assert.False(waiting.IsCompleted);
    }

    public static async Task LostIsCancelledAfterDisposal()
    {
        var cluster = Nodes.At(1);
        await CheckAsync(await cluster.LeadAsync("e"), hold => hold.Lost);
        await CheckAsync(await cluster.LeadAsync("e", Lease), hold => hold.Lost);
        await CheckAsync(await cluster.Locks.AcquireAsync("x"), hold => hold.Lost);
        var space = await cluster.Locks.OpenSpaceAsync("s");
        var child = await space.AcquireAsync("x");
        await CheckAsync(space, hold => hold.Lost);
        Assert.True(child.Lost.IsCancellationRequested);
        var resource = Assert.IsType<SafResource>(await new SafLockService(cluster).OpenAsync("r", create: true));
        await CheckAsync(await resource.LockAsync(SafLockMode.Exclusive), hold => hold.Lost);

        static async Task CheckAsync<T>(T hold, Func<T, CancellationToken> lost) where T : IAsyncDisposable
        {
            Assert.False(lost(hold).IsCancellationRequested);
            await hold.DisposeAsync();
            await hold.DisposeAsync();
            Assert.True(lost(hold).WaitHandle.WaitOne(0));
        }
    }

    public static async Task CandidatesShareSockets()
    {
        var cluster = Nodes.At(1);
        var leads = await Task.WhenAll(Enumerable.Range(0, 1000).Select(i => LeadAsync($"e{i}", i)));
        AssertFewSockets();
        await Task.WhenAll(leads.Skip(1).Select(lead => lead.DisposeAsync().AsTask()));
        Assert.False(leads[0].Lost.IsCancellationRequested);

        // More than the queue of one election holds.
        var last = leads[0].Token;
        var turns = Task.WhenAll(Enumerable.Range(0, 600).Select(async i =>
        {
            await using var lead = await LeadAsync("e0", i);
            Assert.True(Interlocked.Exchange(ref last, lead.Token) < lead.Token);
            if (i % 100 == 0) AssertFewSockets();
        }));
        await leads[0].DisposeAsync();
        await turns;

        Task<Hold> LeadAsync(string name, int i) =>
            i % 2 == 0 ? cluster.LeadAsync(name) : cluster.LeadAsync(name, Lease);

        static void AssertFewSockets() =>
            Assert.InRange(File.ReadLines("/proc/net/unix").Count(line => line.EndsWith("n1.sock")), 2, 150);
    }

    public static async Task ATrySucceedsAfterEveryKindOfRelease()
    {
        Cluster[] nodes = [Nodes.At(1), Nodes.At(2), Nodes.At(3)];
        Func<Lockspace, LockHold, Task>[] releases =
        [
            (_, hold) => hold.DisposeAsync().AsTask(),
            (_, hold) => hold.ReleaseAsync(),
            (_, hold) => hold.ReleaseAsync("value"u8.ToArray()),
            (_, hold) => hold.ConvertAsync(LockMode.Null),
            (space, _) => space.DisposeAsync().AsTask(),
            (space, _) => space.ReleaseAsync(ReleaseScope.All),
            (space, _) => space.ReleaseAsync(ReleaseScope.Children),
        ];
        var other = await nodes[0].Locks.OpenSpaceAsync("s");
        foreach (var (kind, release) in releases.Index())
            for (var round = 0; round < 100; round++)
            {
                await using var space = await nodes[1 + round % 2].Locks.OpenSpaceAsync("s");
                await release(space, await space.AcquireAsync($"x{round % 7}"));
                await using var tried = await other.TryAcquireAsync($"x{round % 7}");
                Assert.True(tried is not null, $"release {kind}, round {round}");
            }

        for (var round = 0; round < 30; round++)
        {
            var (one, next) = (nodes[round % 3], nodes[(round + 1) % 3]);
            await (await (round % 2 == 0 ? one.LeadAsync("e") : one.LeadAsync("e", Lease))).DisposeAsync();
            Assert.Null(await next.State.GetAsync("elections/e"));
        }

        for (var round = 0; round < 100; round++)
            await (await nodes[round % 3].Locks.OpenSpaceAsync("new", isNew: true)).DisposeAsync();
    }
}
