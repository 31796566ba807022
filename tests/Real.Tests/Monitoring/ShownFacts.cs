using System.Text.Json.Nodes;
using Microsoft.Playwright;

namespace Ocf.Tests;

/// <summary>
/// Reads each face into the same words: <c>quorate=true</c>, <c>a=online</c>, <c>a=survives</c> or <c>a=outage</c>,
/// <c>web@a</c> where it runs, <c>failures:web@a=1</c>, and <c>stale</c>.
/// </summary>
internal static class ShownFacts
{
    public static async Task<IEnumerable<string>> OfStatusAsync(MonitoredNode node)
    {
        var status = JsonNode.Parse(await Shell.OutputAsync($"ocf status -o json --socket {node.Socket}"));
        IEnumerable<JsonNode> All(string key) => Assert.IsType<JsonArray>(status?[key]).OfType<JsonNode>();
        return
        [
            $"quorate={status?["quorate"]}",
            .. All("nodes").Select(each => $"{each["name"]}={each["state"]}"),
            .. from each in All("survival")
               where $"{each["verdict"]}" != "unknown"
               select $"{each["node"]}={each["verdict"]}",
            .. from each in All("resources")
               where $"{each["state"]}" == "Started"
               select $"{each["id"]}@{each["node"]}",
            .. All("failures").Select(each => $"failures:{each["resource"]}@{each["node"]}={each["count"]}"),
        ];
    }

    public static async Task<IEnumerable<string>> OfScrapeAsync(MonitoredNode node, PrometheusServer prometheus) =>
        from series in await prometheus.QueryAsync($"{{instance='{node.Address}'}}")
        let at = series.Labels
        select ($"{at["__name__"]}", series.Value) switch
        {
            ("ocf_up", "0") => "stale",
            ("ocf_quorate", var value) => value == "1" ? "quorate=true" : "quorate=false",
            ("ocf_node_state", "1") => $"{at["node"]}={at["state"]}",
            ("ocf_survives_failure", var value) => $"{at["node"]}={(value == "1" ? "survives" : "outage")}",
            ("ocf_resource_state", "1") when $"{at["state"]}" == "started" => $"{at["resource"]}@{at["node"]}",
            ("ocf_resource_failures", not "0") => $"failures:{at["resource"]}@{at["node"]}={series.Value}",
            _ => "",
        };

    public static async Task<IEnumerable<string>> OfWalkAsync(MonitoredNode node) =>
        from each in await node.Snmp.WalkAsync()
        select (each.Key.Replace("\"", "").Split('.'), each.Value) switch
        {
            (["ocfAnswering", _], "false") => "stale",
            (["ocfQuorate", _], _) => $"quorate={each.Value}",
            (["ocfNodeState" or "ocfNodeSurvival", var name], not "unknown") => $"{name}={each.Value}",
            (["ocfInstanceState", var id, var name], "started") => $"{id}@{name}",
            (["ocfInstanceFailCount", var id, var name], not "0") => $"failures:{id}@{name}={each.Value}",
            _ => "",
        };

    /// <summary>Without fail counts, which the page has only as text.</summary>
    public static async Task<IEnumerable<string>> OfPageAsync(IPage page) => await page.EvaluateAsync<string[]>("""
        () => {
          const all = (selector, word) => [...document.querySelectorAll(selector)].map((each) => word(each.dataset));
          return document.body.dataset.stale === 'true' ? ['stale'] : [
            ...all('[data-quorate]', (data) => `quorate=${data.quorate}`),
            ...all('[data-condition]', (data) => `${data.node}=${data.condition}`),
            ...all('[data-survives=true]', (data) => `${data.node}=survives`),
            ...all('[data-survives=false]', (data) => `${data.node}=outage`),
            ...all('[data-runs-on]', (data) => data.runsOn && `${data.resource}@${data.runsOn}`),
          ];
        }
        """);
}
