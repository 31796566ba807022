using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Ocf.Client.DistributedLock;
using Ocf.Client.Hosting;

internal static class Hosting
{
    public static async Task OptionsAreCheckedAndNullIsStillASocket()
    {
        Assert.All([new Cluster(), new Cluster(null), new Cluster(default)], each => Assert.Null(each.Options.Socket));
        Assert.Throws<ArgumentOutOfRangeException>(
            "RequestTimeout", () => new ClusterOptions { RequestTimeout = Timeout.InfiniteTimeSpan });
        var hour = TimeSpan.FromHours(1);
        var options = new ClusterOptions { Socket = "typo", RequestTimeout = hour, ConnectTimeout = TimeSpan.Zero };
        var host = new ServiceCollection().AddCluster(null).AddCluster(options).BuildServiceProvider();
        Assert.Equal(hour, host.GetRequiredService<Cluster>().State.Patience);
        Assert.Same(host.GetRequiredService<Cluster>(), host.GetRequiredService<ICluster>());
        var state = host.GetRequiredService<IClusterState>();
        await Assert.ThrowsAsync<NodeUnavailableException>(() => state.SetAsync("k", "v"));
        Assert.NotNull(ActivatorUtilities.CreateInstance<QuorumHealthCheck>(host));
    }

    public static async Task AMockServesAHostDownToItsHolds()
    {
        using var lost = new CancellationTokenSource();
        var hold = Stub.Of<ILockHold>(new() { ["get_Lost"] = lost.Token });
        var services = new ServiceCollection().AddLogging().AddCluster().AddSingleton(Stub.Of<ICluster>(new()
        {
            ["get_Locks"] = Stub.Of<IClusterLocks>(new() { ["AcquireAsync"] = Task.FromResult(hold) }),
            ["GetMembershipAsync"] = Task.FromResult(new Membership("n", 1, true, [])),
        }));
        var host = services.AddHealthChecks().AddClusterQuorum().Services.BuildServiceProvider();
        var health = await host.GetRequiredService<HealthCheckService>().CheckHealthAsync();
        Assert.Equal(HealthStatus.Healthy, health.Status);
        var provider = new OcfDistributedSynchronizationProvider(host.GetRequiredService<IClusterLocks>());
        var handle = provider.CreateLock("x").Acquire();
        await lost.CancelAsync();
        Assert.True(handle.HandleLostToken.IsCancellationRequested);

        HashSet<Type> reached = [];
        Reach(typeof(ICluster));
        Assert.Contains(typeof(IQueueWorker), reached);
        Assert.DoesNotContain(reached, type => type is { IsClass: true, IsSealed: true } && !CanCreate(type));

        static bool CanCreate(Type type) => type.GetConstructors().Length > 0;

        void Reach(Type type)
        {
            foreach (var argument in type.GenericTypeArguments) Reach(argument);
            if (type.Namespace?.StartsWith("Ocf") != true || !reached.Add(type) || !type.IsInterface) return;
            foreach (var next in type.GetMethods().Select(each => each.ReturnType).Concat(type.GetInterfaces()))
                Reach(next);
        }
    }
}

public class Stub : DispatchProxy
{
    private Dictionary<string, object> _results = [];

    public static T Of<T>(Dictionary<string, object> results)
    {
        var stub = (Stub)Create(typeof(T), typeof(Stub));
        stub._results = results;
        return (T)(object)stub;
    }

    protected override object Invoke(MethodInfo? method, object?[]? arguments) => _results[method?.Name ?? ""];
}
