using Ocf.Resources;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>One reader's filter and expanded rows in the resource list.</summary>
/// <param name="Opened">
/// For each expanded resource, the placement verdict on each node; null while the node is still computing it.
/// </param>
internal sealed record ResourceQuery(
    string Filter, bool ShowsAll, IReadOnlyDictionary<string, IReadOnlyList<PlaceSummary>?> Opened);

/// <summary>Renders the resources, worst first, with the reason for each placement.</summary>
internal sealed class ResourceSection(Assessment cluster, ResourceQuery query)
{
    private const int ShownRows = 50, MaxActions = 6;
    private const string NodePrefix = "node:";

    public Html Render()
    {
        var words = query.Filter.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        ResourceVerdict[] found = [.. cluster.Resources.Where(each => words.All(word => Matches(each, word)))];
        var shown = found.Where(
            (each, place) => query.ShowsAll || place < ShownRows || query.Opened.ContainsKey(each.Resource.Id));
        var count = (words.Length == 0 ? "" : $"{found.Length:N0} of ") + $"{cluster.Resources.Length:N0}";
        var toggle = query.ShowsAll ? $"Show the first {ShownRows}" : $"Show all {found.Length:N0}";
        return $"""
            <section id="resources"><div class="bar"><h2>Resources</h2><span id="count" class="quiet">{count}</span>
            <input id="filter" type="search" maxlength="80" placeholder="Filter ( / )" autocomplete="off"
            aria-label="Filter by name, group, agent, state or node:NAME" spellcheck="false"></div>
            <div id="rows">{Html.Each(shown, Row)}</div>
            {Html.If(found.Length > ShownRows, $"<button id=\"all\" type=\"button\">{toggle}</button>")}</section>
            """;
    }

    /// <summary>
    /// Whether a resource matches one word of the filter. "node:NAME" matches that node exactly, and any other word
    /// matches part of a name, agent or state.
    /// </summary>
    private static bool Matches(ResourceVerdict health, string word)
    {
        const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;
        var resource = health.Resource;
        var nodes = resource.Instances.Select(each => each.Node);
        return word.StartsWith(NodePrefix, AnyCase)
            ? nodes.Any(node => node.Equals(word[NodePrefix.Length..], AnyCase))
            : nodes.Concat([resource.Id, resource.Group, resource.Agent, health.State])
                .Any(text => text.Contains(word, AnyCase));
    }

    private Html Row(ResourceVerdict health)
    {
        var resource = health.Resource;
        var id = health.Resource.Id;
        var nodes = resource.Instances.Where(each => each.State is not (ResourceState.Stopped or ResourceState.Unknown))
            .OrderBy(each => each.State == ResourceState.Started)
            .Select(each => each.State == ResourceState.Promoted ? $"{each.Node} (primary)" : each.Node);
        var why = resource.Obstacle != "" ? resource.Obstacle : cluster.Snapshot.Reasons.GetValueOrDefault(id);
        var isOpen = query.Opened.TryGetValue(id, out var places);
        return $"""
            <details data-resource="{id}" data-runs-on="{string.Join(' ', resource.RunsOn)}" data-key="{id}"
            class="{health.Level}"{(isOpen ? " open" : "")}><summary><span><b>{id}</b>
            {Html.If(resource.Group != id, $"<span class=\"quiet\">in {resource.Group}</span>")}</span>
            <span class="sign">{health.State}</span><span>{Some(nodes, limit: 3)}</span>
            <span class="quiet why">{why}</span>{Html.Each(Failures(resource).Take(isOpen ? int.MaxValue : 1), Note)}
            </summary>{(isOpen ? Details(resource, places) : Html.Empty)}</details>
            """;
    }

    private static Html Note(string text) => $"""<span class="failure">{text}</span>""";

    /// <summary>Returns one line for each failed or degraded instance, the most recent failure first.</summary>
    private static IEnumerable<string> Failures(ResourceSummary resource) =>
        from each in resource.Instances
        where each.FailCount > 0 || each.IsDegraded
        orderby each.FailedAt descending
        select DescribeFailure(each, resource);

    private static string DescribeFailure(InstanceSummary instance, ResourceSummary resource)
    {
        var hasLimit = resource.MigrationThreshold is > 0 and < Score.Infinity;
        var limit = hasLimit ? $" (limit {resource.MigrationThreshold})" : "";
        var count = instance.FailCount >= Score.Infinity
            ? "a fatal failure"
            : Count(instance.FailCount, "failure") + limit;
        var prefix = instance.FailCount > 0 ? $"{count} " : "";
        var separator = instance.Reason == "" ? "" : ": ";
        return $"{prefix}on {instance.Node}{separator}{instance.Reason}";
    }

    private Html Details(ResourceSummary resource, IReadOnlyList<PlaceSummary>? places)
    {
        var details = cluster.Status.Details;
        var actions = cluster.Snapshot.Actions.Where(each => each.Resource == resource.Id).TakeLast(MaxActions);
        var log = Html.Each(actions.Reverse(), each =>
            $"<li>{Time(each.At, cluster.Now)}<span>{each.Action} on {each.Node}: {each.Reason}</span></li>");
        var locations = details.Bans.Concat(details.Moves).Where(each => resource.IsPartOf(each.Resource));
        return $"""
            <div class="more"><p class="quiet">{resource.Agent}</p><ul class="places">{Places(resource, places)}</ul>
            <ul>{Html.Each(locations, Location)}</ul><ul class="log">{log}</ul></div>
            """;
    }

    private Html Location(LocationSummary each) => $"""
        <li><code>{each.Id}</code>: {each.Node}{ScoreOf(each.Score)}{(each.IsPromotedOnly ? " for the primary" : "")}
        {Html.If(each.Until > 0, $"until {Time(each.Until * 1000, cluster.Now)}")}</li>
        """;

    /// <summary>Renders the placement verdicts, best node first. Nodes with the same verdict share a line.</summary>
    private static Html Places(ResourceSummary resource, IReadOnlyList<PlaceSummary>? places)
    {
        if (places is null) return $"<li>Asking the node…</li>";
        if (places.Count == 0) return $"<li>The node cannot explain the placement now.</li>";
        return Html.Each(
            places.OrderByDescending(each => (resource.MayBeOn(each.Node), each.Score))
                .GroupBy(each => each.Text + ScoreOf(each.Score)),
            same => $"<li>{string.Join(", ", same.Select(each => each.Node))}: <b>{same.Key}</b></li>");
    }

    private static string ScoreOf(int? score) => score switch
    {
        null => "",
        >= Score.Infinity => ", score INFINITY",
        <= Score.MinusInfinity => ", score -INFINITY",
        _ => $", score {score}",
    };
}
