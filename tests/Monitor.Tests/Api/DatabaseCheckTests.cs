using Ocf.Resources;
using static Ocf.Resources.CopyRole;

namespace Ocf.Tests;

public sealed class DatabaseCheckTests : ServedApi
{
    private const string Routes = "primary primary/db replica read-only sync read-only-sync async";

    [Theory]
    [InlineData("Primary", "primary primary/db read-only read-only-sync")]
    [InlineData("SyncStandby", "replica read-only sync read-only-sync")]
    [InlineData("Standby", "replica read-only async")]
    [InlineData("None", "")]
    public async Task Each_role_passes_its_routes(string role, string passing)
    {
        Set(Enum.Parse<CopyRole>(role));
        foreach (var route in Routes.Split(' '))
            Assert.Equal((route, passing.Split(' ').Contains(route) ? 200 : 503), (route, await CodeAsync(route)));
    }

    [Theory]
    [InlineData("lag=1048576", 200), InlineData("lag=1048575", 503), InlineData("lag=1024kB", 200)]
    [InlineData("lag=1GB", 200), InlineData("lag=10737418240", 200), InlineData("lag=0", 503)]
    [InlineData("lag=", 400), InlineData("lag=-1", 400), InlineData("lag=1mb", 400), InlineData("lga=1MB", 400)]
    [InlineData("lag=1GB&lag=2", 400), InlineData("lag=1GB&tag_a=b", 400), InlineData("lag=99999999999999GB", 400)]
    public async Task A_limit_of_lag_is_obeyed_or_refused(string query, int code)
    {
        Set(Standby, lag: 1 << 20);
        Assert.Equal(code, await CodeAsync($"replica?{query}"));
    }

    [Fact]
    public async Task A_standby_that_does_not_stream_meets_no_limit()
    {
        Set(Standby, lag: null);
        Assert.Equal((200, 503), (await CodeAsync("replica"), await CodeAsync("replica?lag=1GB")));
    }

    [Fact]
    public async Task A_primary_needs_quorum()
    {
        Set(Primary);
        Observer.Snapshot = Observer.Snapshot.WithDetails(details => details with { IsQuorate = false });
        Assert.Equal((503, 503), (await CodeAsync("primary"), await CodeAsync("read-only")));
    }

    [Fact]
    public async Task The_database_must_be_the_only_one_or_named()
    {
        Assert.Equal(404, await CodeAsync("primary"));
        Set(Primary);
        var status = Observer.Snapshot.Status;
        var facts = status.Facts with { Databases = [.. status.Facts.Databases, new("other", "sync", [])] };
        Observer.Snapshot = Observer.Snapshot with { Status = status with { Facts = facts } };
        Assert.Equal(
            (404, 200, 503),
            (await CodeAsync("primary"), await CodeAsync("primary/db"), await CodeAsync("primary/other")));
    }

    [Fact, Needs(Need.Haproxy)]
    public async Task The_haproxy_example_drops_a_replica_that_lags()
    {
        Set(Standby, lag: 0);
        using var haproxy = new HaproxyExample("postgresql-load-balancer.md", Client.BaseAddress?.Port);
        await haproxy.LogsAsync("primary/db1 is DOWN").WaitAsync(Limit);
        Set(Standby, lag: 17 << 20);
        await haproxy.LogsAsync("replicas/db1 is DOWN").WaitAsync(Limit);
        Set(Standby, lag: 16 << 20);
        await haproxy.LogsAsync("replicas/db1 is UP").WaitAsync(Limit);
        Set(Primary);
        await haproxy.LogsAsync("primary/db1 is UP").WaitAsync(Limit);
    }

    private void Set(CopyRole role, ulong? lag = null) => Observer.Snapshot = Samples.Snapshot()
        .Having(SampleFaults.Database(role == Primary ? ResourceState.Promoted : ResourceState.Started))
        .HavingCopies(new CopySummary("node1", role, CopyPhase.Streaming, Lag: lag));
}
