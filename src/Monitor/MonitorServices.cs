using System.CommandLine;
using Ocf.Client;

namespace Ocf.Monitor;

/// <summary>
/// Wires up the monitor's interfaces (HTTP API, live page, SNMP, alerts, metrics) with their routes and background
/// tasks.
/// </summary>
internal static class MonitorServices
{
    public static void Add(
        ParseResult parsed, Routes routes, List<Func<CancellationToken, Task>> backgroundTasks, TextWriter log)
    {
        var cluster = new Cluster(new ClusterOptions
        {
            Socket = parsed.GetValue(MonitorOptions.Socket), ConnectTimeout = Timeout.InfiniteTimeSpan,
        });
        var stateDirectory = parsed.GetValue(MonitorOptions.StateDirectory);
        var observer = new ClusterObserver(cluster, stateDirectory, log);
        backgroundTasks.Add(observer.RunAsync);
        backgroundTasks.Add(observer.WatchVerdictsAsync);
        HealthRoutes.Map(routes, observer);
        routes.Map("/status", new StatusRoute(observer).ServeAsync);
        routes.Map("/events", new EventsRoute(observer, TimeProvider.System).ServeAsync, RouteKind.Stream);
        new LivePage(observer, TimeProvider.System).AddTo(routes, backgroundTasks);
        var subagent = Subagent.CreateIfConfigured(parsed, observer, log);
        if (subagent is not null) backgroundTasks.Add(subagent.RunAsync);
        var alerts = new AlertDelivery(
            observer, stateDirectory, parsed.GetValue(MonitorOptions.Socket), TimeProvider.System, log);
        backgroundTasks.Add(new AlertSession(cluster, alerts, log).RunAsync);
        var monitorMetrics =
            MonitorMetrics.Create(observer, () => new(subagent?.IsConnected, alerts.IsDelivering, alerts.Counts));
        routes.Map("/metrics", new MetricsRoute(observer, monitorMetrics, TimeProvider.System).HandleAsync);
    }
}
