using System.Text.Encodings.Web;
using System.Text.Json;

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

    /// <summary>Converts a duration to a number of seconds, without losing precision.</summary>
    public static decimal ToSeconds(TimeSpan span) => span.Ticks / (decimal)TimeSpan.TicksPerSecond;
}
