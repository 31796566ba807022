using Ocf.Resources;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>One reader's filter and expanded rows in the resource list.</summary>
/// <param name="Filter">Words separated by spaces, all of which a resource must match.</param>
/// <param name="ShowsAll">Whether the reader has asked for all matching rows, and not only the first ones.</param>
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
        ResourceVerdict[] matching = [.. cluster.Resources.Where(each => words.All(word => Matches(each, word)))];
        // A row that the reader has expanded stays visible, even if it is not among the first ones.
        var shown = matching.Where(
            (each, index) => query.ShowsAll || index < ShownRows || query.Opened.ContainsKey(each.Resource.Id));
        var count = (words.Length == 0 ? "" : $"{matching.Length:N0} of ") + $"{cluster.Resources.Length:N0}";
        var toggle = query.ShowsAll ? $"Show the first {ShownRows}" : $"Show all {matching.Length:N0}";
        return $"""
            <section id="resources"><div class="bar"><h2>Resources</h2><span id="count" class="quiet">{count}</span>
            <input id="filter" type="search" maxlength="80" placeholder="Filter ( / )" autocomplete="off"
            aria-label="Filter by name, group, agent, state or node:NAME" spellcheck="false"></div>
            <div id="rows">{Html.Each(shown, RenderRow)}</div>
            {Html.If(matching.Length > ShownRows, $"<button id=\"all\" type=\"button\">{toggle}</button>")}</section>
            """;
    }

    /// <summary>
    /// Whether a resource matches one word of the filter. "node:NAME" matches that node exactly, and any other word
    /// matches part of a name, agent or state.
    /// </summary>
    private static bool Matches(ResourceVerdict verdict, string word)
    {
        const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;
        var resource = verdict.Resource;
        var nodes = resource.Instances.Select(each => each.Node);
        return word.StartsWith(NodePrefix, AnyCase)
            ? nodes.Any(node => node.Equals(word[NodePrefix.Length..], AnyCase))
            : nodes.Concat([resource.Id, resource.Group, resource.Agent, verdict.State])
                .Any(text => text.Contains(word, AnyCase));
    }

    private Html RenderRow(ResourceVerdict verdict)
    {
        var resource = verdict.Resource;
        var id = verdict.Resource.Id;
        // False sorts first, so instances in a notable state, such as a primary, come before those that merely run.
        var nodes = resource.Instances.Where(each => each.State is not (ResourceState.Stopped or ResourceState.Unknown))
            .OrderBy(each => each.State == ResourceState.Started)
            .Select(each => each.State == ResourceState.Promoted ? $"{each.Node} (primary)" : each.Node);
        // The obstacle says why the resource cannot run, and is empty if nothing prevents it.
        var reason = resource.Obstacle != "" ? resource.Obstacle : cluster.Snapshot.Reasons.GetValueOrDefault(id);
        var isOpen = query.Opened.TryGetValue(id, out var placements);
        // A collapsed row shows only the most recent failure.
        var failures = Html.Each(DescribeFailures(resource).Take(isOpen ? int.MaxValue : 1), RenderFailure);
        return $"""
            <details data-resource="{id}" data-runs-on="{string.Join(' ', resource.RunsOn)}" data-key="{id}"
            class="{verdict.Level}"{(isOpen ? " open" : "")}><summary><span><b>{id}</b>
            {Html.If(resource.Group != id, $"<span class=\"quiet\">in {resource.Group}</span>")}</span>
            <span class="sign">{verdict.State}</span><span>{ListFirst(nodes, limit: 3)}</span>
            <span class="quiet why">{reason}</span>{failures}
            </summary>{(isOpen ? RenderDetails(resource, placements) : Html.Empty)}</details>
            """;
    }

    private static Html RenderFailure(string text) => $"""<span class="failure">{text}</span>""";

    /// <summary>Returns one line for each failed or degraded instance, the most recent failure first.</summary>
    private static IEnumerable<string> DescribeFailures(ResourceSummary resource) =>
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

    private Html RenderDetails(ResourceSummary resource, IReadOnlyList<PlaceSummary>? placements)
    {
        var details = cluster.Status.Details;
        var actions = cluster.Snapshot.Actions.Where(each => each.Resource == resource.Id).TakeLast(MaxActions);
        var log = Html.Each(actions.Reverse(), each =>
            $"<li>{Time(each.At, cluster.Now)}<span>{each.Action} on {each.Node}: {each.Reason}</span></li>");
        var locations = details.Bans.Concat(details.Moves).Where(each => resource.IsPartOf(each.Resource));
        var places = RenderPlacements(resource, placements);
        return $"""
            <div class="more"><p class="quiet">{resource.Agent}</p><ul class="places">{places}</ul>
            <ul>{Html.Each(locations, RenderLocation)}</ul><ul class="log">{log}</ul></div>
            """;
    }

    /// <summary>Renders a ban or move. Its <c>Until</c> is in Unix seconds, and zero if it does not expire.</summary>
    private Html RenderLocation(LocationSummary location)
    {
        var roleNote = location.IsPromotedOnly ? " for the primary" : "";
        return $"""
            <li><code>{location.Id}</code>: {location.Node}{FormatScore(location.Score)}{roleNote}
            {Html.If(location.Until > 0, $"until {Time(location.Until * 1000, cluster.Now)}")}</li>
            """;
    }

    /// <summary>Renders the placement verdicts, best node first. Nodes with the same verdict share a line.</summary>
    private static Html RenderPlacements(ResourceSummary resource, IReadOnlyList<PlaceSummary>? placements)
    {
        if (placements is null) return $"<li>Asking the node…</li>";
        if (placements.Count == 0) return $"<li>The node cannot explain the placement now.</li>";
        // The nodes on which the resource is not stopped come first, and then the others by their score.
        var bestFirst = placements.OrderByDescending(each => (resource.MayBeOn(each.Node), each.Score));
        var nodesByVerdict = bestFirst.GroupBy(each => each.Text + FormatScore(each.Score));
        return Html.Each(
            nodesByVerdict,
            group => $"<li>{string.Join(", ", group.Select(each => each.Node))}: <b>{group.Key}</b></li>");
    }

    private static string FormatScore(int? score) => score switch
    {
        null => "",
        >= Score.Infinity => ", score INFINITY",
        <= Score.MinusInfinity => ", score -INFINITY",
        _ => $", score {score}",
    };
}
