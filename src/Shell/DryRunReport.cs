using System.Text.Json.Serialization;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Collects the results of a dry run, and writes them as JSON.</summary>
internal sealed partial class DryRunReport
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
        var document = new Document(
            Changed: WouldChange != false && Refusals.Count == 0, Refusals,
            Steps.Select(each => new StepEntry(each.Action, JsonText.NullIfEmpty(each.Resource), each.Node)),
            Consequences.Select(each => new ConsequenceEntry(each.Kind, each.IsHarmful, each.Text)), text);
        JsonText.Write(stream, document, DryRunContext.Default.Document);
    }

    /// <summary>The whole report.</summary>
    private sealed record Document(
        bool Changed, IEnumerable<string> Refusals, IEnumerable<StepEntry> Steps,
        IEnumerable<ConsequenceEntry> Consequences, string Text);

    /// <summary>An action that the cluster would take.</summary>
    private sealed record StepEntry(string Action, string? Resource, string Node);

    /// <summary>An effect that the command would have.</summary>
    private sealed record ConsequenceEntry(string Kind, bool Harmful, string Text);

    /// <summary>The generated serializer.</summary>
    [JsonSourceGenerationOptions(
        GenerationMode = JsonSourceGenerationMode.Serialization,
        PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
    [JsonSerializable(typeof(Document))]
    private sealed partial class DryRunContext : JsonSerializerContext;
}
