using System.Text.Json;
using Ocf.Cli;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>The JSON key <c>status</c> of a liveness failure, which shows what each node was waiting for.</summary>
internal sealed record StandstillJson(decimal AtSeconds, IEnumerable<StandstillJson.NodeEntry> Nodes)
{
    public static StandstillJson? From(Standstill? status)
    {
        if (status is null) return null;
        var nodes = status.Nodes.Select(node => new NodeEntry(node.Node, node.State, node.Waits, node.Warnings));
        return new StandstillJson(JsonText.ToSeconds(status.At), nodes);
    }

    /// <summary>Reads the status from a failure's JSON object. Returns null if it has none.</summary>
    public static Standstill? Read(JsonElement failure)
    {
        if (!failure.TryGetProperty("status", out var json)) return null;
        var at = new TimeSpan((long)(json.GetProperty("atSeconds").GetDecimal() * TimeSpan.TicksPerSecond));
        return new Standstill(at, [.. json.GetProperty("nodes").EnumerateArray().Select(ReadNode)]);
    }

    private static NodeWaits ReadNode(JsonElement json) => new(
        ReadString(json.GetProperty("node")), ReadString(json.GetProperty("state")),
        [.. json.GetProperty("waits").EnumerateArray().Select(ReadString)],
        [.. json.GetProperty("warnings").EnumerateArray().Select(ReadString)]);

    private static string ReadString(JsonElement json) =>
        json.GetString() ?? throw new FormatException("a text is null");

    /// <summary>The state of one node.</summary>
    internal sealed record NodeEntry(
        string Node, string State, IEnumerable<string> Waits, IEnumerable<string> Warnings);
}
