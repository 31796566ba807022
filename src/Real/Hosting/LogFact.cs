using System.Text.Json;

namespace Ocf.Real;

/// <summary>The failover events that a node's log reports in machine-readable form.</summary>
public enum LogEvent
{
    ContactLost,
    ViewInstalled,
    FenceBegun,
    FenceConfirmed,
    ResourceStarted,
}

/// <summary>
/// The machine-readable part of a line in the JSON log. The line's text may change, but these fields are stable.
/// </summary>
/// <param name="Subjects">The lost nodes, the members, the fenced node, or the resource.</param>
/// <param name="Took">How long the fence device or the agent ran; zero for other events.</param>
public sealed record LogFact(LogEvent Event, IReadOnlyList<string> Subjects, TimeSpan Took = default)
{
    /// <summary>
    /// Parses a line of the JSON log. Returns null for a line without a fact, such as that of another program.
    /// </summary>
    public static (DateTimeOffset At, LogFact Fact)? Read(string line)
    {
        try
        {
            using var document = JsonDocument.Parse(line);
            var root = document.RootElement;
            if (root.ValueKind != JsonValueKind.Object || !root.TryGetProperty("event", out var name)) return null;
            if (!Enum.TryParse<LogEvent>(name.GetString(), out var logEvent)) return null;
            string[] subjects = [.. root.GetProperty("subjects").EnumerateArray().Select(each => $"{each}")];
            var took = TimeSpan.FromMicroseconds(root.GetProperty("microseconds").GetInt64());
            return (root.GetProperty("time").GetDateTimeOffset(), new LogFact(logEvent, subjects, took));
        }
        catch (JsonException)
        {
            return null;
        }
    }

    internal void Write(Utf8JsonWriter json)
    {
        json.WriteString("event", Event.ToString());
        json.WriteStartArray("subjects");
        foreach (var subject in Subjects) json.WriteStringValue(subject);
        json.WriteEndArray();
        json.WriteNumber("microseconds", (long)Took.TotalMicroseconds);
    }
}
