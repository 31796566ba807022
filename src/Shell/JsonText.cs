using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Ocf.Cli;

/// <summary>
/// The options for JSON output. Characters such as <c>&lt;</c> are not escaped, because people read the output too.
/// </summary>
internal static class JsonText
{
    public static JsonWriterOptions Options { get; } =
        new() { Indented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static JsonWriterOptions SingleLineOptions { get; } =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Writes a document as indented JSON.</summary>
    public static void Write<T>(Stream stream, T document, JsonTypeInfo<T> type)
    {
        using var json = new Utf8JsonWriter(stream, Options);
        JsonSerializer.Serialize(json, document, type);
    }

    public static string? NullIfEmpty(string text) => text == "" ? null : text;

    /// <summary>Converts a duration to a number of seconds, without losing precision.</summary>
    public static decimal ToSeconds(TimeSpan span) => span.Ticks / (decimal)TimeSpan.TicksPerSecond;
}
