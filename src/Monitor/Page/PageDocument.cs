using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>Renders the whole live page. Its URLs are relative, so that a proxy can serve it below any path.</summary>
internal static class PageDocument
{
    /// <param name="assetsChecksum">
    /// A checksum of the script and the styles. An open page reloads when it changes.
    /// </param>
    public static Html Render(Assessment cluster, RecentHistory history, ResourceQuery query, uint assetsChecksum)
    {
        var snapshot = cluster.Snapshot;
        var details = cluster.Status.Details;
        var hasData = cluster.Status.Nodes.Count > 0;
        var name = details.Cluster == "" ? "Ocf" : details.Cluster;
        var health = cluster.Health == HealthLevel.Ok ? "Healthy" : cluster.Health.ToString();
        var source = hasData
            ? $"as {details.Node} saw it at {snapshot.TakenAt.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC" : "";
        var age = hasData ? $"{snapshot.Age.TotalMilliseconds:0}" : "";
        return $"""
            <!DOCTYPE html>
            <html lang="en"><head><meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>{health}: {name}</title><link rel="icon" href="data:,">
            <link rel="stylesheet" href="page/page.css"><script type="module" src="page/page.js"></script></head>
            <body data-stale="{!snapshot.IsAnswering}" data-age="{age}" data-assets="{assetsChecksum}">
            <div id="stale"><b role="alert">{(hasData ? "Stale data" : "No data")}</b> <b id="age"></b>
            <span id="problem">{snapshot.Problem}</span></div>
            <header><h1>{name}</h1>
            <b id="health" role="status" class="sign {cluster.Health}" data-health="{cluster.Health}">{health}</b>
            <span id="source" class="quiet">{source}</span><span id="live">not updating</span></header>
            <main>{(hasData ? RenderSections(cluster, history, query) : Html.Empty)}</main></body></html>
            """;
    }

    private static Html RenderSections(Assessment cluster, RecentHistory history, ResourceQuery query) => $"""
        {new OverviewSection(cluster).Render()}{new NodeSection(cluster).Render()}
        <div id="columns"><div>{Html.Each(cluster.Status.Facts.Databases, DatabaseSection.Render)}
        {new ResourceSection(cluster, query).Render()}
        {new EventSection(history.Events, cluster.Now).Render()}</div>
        <div>{SurvivalSection.Render(cluster.Survival)}{new FailoverSection(history, cluster.Now).Render()}
        {new FencingSection(cluster).Render()}</div></div>
        """;
}
