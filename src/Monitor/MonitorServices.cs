using System.CommandLine;
using Ocf.Client;

namespace Ocf.Monitor;

/// <summary>
/// Wires up the monitor's interfaces (HTTP API, live page, SNMP, alerts, metrics) with their routes and background
/// tasks.
/// </summary>
internal static class MonitorServices
{
    public static void Add(ParseResult parsed, Routes routes, List<Func<CancellationToken, Task>> work, TextWriter log)
    {
        var cluster = new Cluster(new ClusterOptions
        {
            Socket = parsed.GetValue(MonitorOptions.Socket), ConnectTimeout = Timeout.InfiniteTimeSpan,
        });
        var stateDirectory = parsed.GetValue(MonitorOptions.StateDirectory);
        var observer = new ClusterObserver(cluster, stateDirectory, log);
        work.Add(observer.RunAsync);
        work.Add(observer.JudgeAsync);
        HealthRoutes.Map(routes, observer);
        routes.Map("/status", new StatusRoute(observer).ServeAsync);
        routes.Map("/events", new EventsRoute(observer, TimeProvider.System).ServeAsync, RouteKind.Stream);
        new LivePage(observer, TimeProvider.System).AddTo(routes, work);
        var subagent = Subagent.From(parsed, observer, log);
        if (subagent is not null) work.Add(subagent.RunAsync);
        var alerts = new AlertDelivery(
            observer, stateDirectory, parsed.GetValue(MonitorOptions.Socket), TimeProvider.System, log);
        work.Add(new AlertSession(cluster, alerts, log).RunAsync);
        var own = MonitorMetrics.Of(observer, () => new(subagent?.IsConnected, alerts.IsDelivering, alerts.Counts));
        routes.Map("/metrics", new MetricsRoute(observer, own, TimeProvider.System).HandleAsync);
    }
}
