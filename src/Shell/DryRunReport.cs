using System.Text.Json;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Collects the results of a dry run, and writes them as JSON.</summary>
internal sealed class DryRunReport
{
    /// <summary>Whether the command would change anything. Null for a command that always does.</summary>
    public bool? WouldChange { get; set; }

    public List<PreviewStep> Steps { get; } = [];

    public List<Consequence> Consequences { get; } = [];

    /// <summary>Why the same command without <c>--dry-run</c> would fail.</summary>
    public List<string> Refusals { get; } = [];

    /// <summary>Writes the report as one JSON object.</summary>
    /// <param name="stream">Receives the JSON.</param>
    /// <param name="text">The human-readable output of the dry run.</param>
    public void Write(Stream stream, string text)
    {
        using var json = new Utf8JsonWriter(stream, JsonText.Options);
        json.WriteStartObject();
        json.WriteBoolean("changed", WouldChange != false && Refusals.Count == 0);
        WriteArray("refusals", Refusals, each => json.WriteStringValue(each));
        WriteArray("steps", Steps, each =>
        {
            json.WriteStartObject();
            json.WriteString("action", each.Action);
            json.WriteString("resource", each.Resource == "" ? null : each.Resource);
            json.WriteString("node", each.Node);
            json.WriteEndObject();
        });
        WriteArray("consequences", Consequences, each =>
        {
            json.WriteStartObject();
            json.WriteString("kind", each.Kind);
            json.WriteBoolean("harmful", each.IsHarmful);
            json.WriteString("text", each.Text);
            json.WriteEndObject();
        });
        json.WriteString("text", text);
        json.WriteEndObject();

        void WriteArray<T>(string name, List<T> items, Action<T> write)
        {
            json.WriteStartArray(name);
            items.ForEach(write);
            json.WriteEndArray();
        }
    }
}
