using System.Text.Json;
using Ocf.Cli;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes and reads the JSON key <c>status</c> of a liveness failure, which shows what each node was waiting for.
/// </summary>
internal static class StandstillJson
{
    private const string Key = "status";

    public static void Write(Utf8JsonWriter json, Standstill? status)
    {
        if (status is null) return;
        json.WriteStartObject(Key);
        json.WriteNumber("atSeconds", JsonText.ToSeconds(status.At));
        json.WriteStartArray("nodes");
        foreach (var node in status.Nodes)
        {
            json.WriteStartObject();
            json.WriteString("node", node.Node);
            json.WriteString("state", node.State);
            WriteStringArray(json, "waits", node.Waits);
            WriteStringArray(json, "warnings", node.Warnings);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <summary>Reads the status from a failure's JSON object. Returns null if it has none.</summary>
    public static Standstill? Read(JsonElement failure)
    {
        if (!failure.TryGetProperty(Key, out var json)) return null;
        var at = new TimeSpan((long)(json.GetProperty("atSeconds").GetDecimal() * TimeSpan.TicksPerSecond));
        return new Standstill(at, [.. json.GetProperty("nodes").EnumerateArray().Select(ReadNode)]);
    }

    private static NodeWaits ReadNode(JsonElement json) => new(
        ReadString(json.GetProperty("node")), ReadString(json.GetProperty("state")),
        [.. json.GetProperty("waits").EnumerateArray().Select(ReadString)],
        [.. json.GetProperty("warnings").EnumerateArray().Select(ReadString)]);

    private static string ReadString(JsonElement json) =>
        json.GetString() ?? throw new FormatException("a text is null");

    private static void WriteStringArray(Utf8JsonWriter json, string name, IEnumerable<string> texts)
    {
        json.WriteStartArray(name);
        foreach (var text in texts) json.WriteStringValue(text);
        json.WriteEndArray();
    }
}
