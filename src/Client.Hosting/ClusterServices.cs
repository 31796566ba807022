using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ocf.Client.Hosting;

/// <summary>Adds the cluster to a host.</summary>
public static class ClusterServices
{
    /// <summary>Adds the <see cref="Cluster"/> of this machine, and its interfaces.</summary>
    /// <param name="services">Those of the host.</param>
    /// <param name="socket">The socket of the node; null for the usual one.</param>
    public static IServiceCollection AddCluster(this IServiceCollection services, string? socket = null) =>
        services.AddCluster(new ClusterOptions { Socket = socket });

    /// <summary>The same with timeouts. The services come from <see cref="ICluster"/>, also from a mock.</summary>
    [OverloadResolutionPriority(-1)] // A null argument stays a socket.
    public static IServiceCollection AddCluster(this IServiceCollection services, ClusterOptions options) => services
        .AddSingleton(new Cluster(options))
        .AddSingleton<ICluster>(host => host.GetRequiredService<Cluster>())
        .AddSingleton(host => host.GetRequiredService<ICluster>().State)
        .AddSingleton(host => host.GetRequiredService<ICluster>().Locks)
        .AddSingleton(host => host.GetRequiredService<ICluster>().Transactions)
        .AddSingleton(host => host.GetRequiredService<ICluster>().Health)
        .AddSingleton(host => host.GetRequiredService<ICluster>().Liveness)
        .AddSingleton(host => host.GetRequiredService<ICluster>().Orders)
        .AddSingleton(host => host.GetRequiredService<ICluster>().Configuration)
        .AddSingleton(host => host.GetRequiredService<ICluster>().Fencing)
        .AddSingleton(host => host.GetRequiredService<ICluster>().Preview)
        .AddSingleton(host => host.GetRequiredService<ICluster>().Tickets);

    /// <summary>Adds a health check: whether this node's members have quorum.</summary>
    /// <param name="checks">Those of the host.</param>
    public static IHealthChecksBuilder AddClusterQuorum(this IHealthChecksBuilder checks) =>
        checks.Add(new HealthCheckRegistration(
            "cluster-quorum",
            host => new QuorumHealthCheck(host.GetService<ICluster>() ?? host.GetRequiredService<Cluster>()),
            failureStatus: null, tags: null));
}
