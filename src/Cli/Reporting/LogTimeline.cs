using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Ocf.Cli;

/// <summary>
/// Merges the logs of several nodes by the times of their lines. A clock may be set back, so the lines of one node
/// keep their order whatever their times are.
/// </summary>
internal static partial class LogTimeline
{
    /// <returns>The merged lines, each prefixed with the name of its node.</returns>
    public static string Merge(IReadOnlyList<(string Node, string Log)> logs)
    {
        var width = logs.Select(each => each.Node.Length).DefaultIfEmpty().Max();
        var readers = logs.Select(each => new StringReader(each.Log)).ToArray();
        // The queue holds one line of each log, ordered by time and then by the index of the log.
        var nextLines = new PriorityQueue<string, (DateTimeOffset At, int Log)>();
        var merged = new StringBuilder();
        for (var i = 0; i < readers.Length; i++) EnqueueNextLine(i, DateTimeOffset.MinValue);
        while (nextLines.TryDequeue(out var line, out var position))
        {
            merged.Append(logs[position.Log].Node.PadRight(width)).Append(" | ").Append(line).Append('\n');
            EnqueueNextLine(position.Log, position.At);
        }

        return merged.ToString();

        // A line without a time continues the one before it, as in a stack trace.
        void EnqueueNextLine(int logIndex, DateTimeOffset previousTime)
        {
            if (readers[logIndex].ReadLine() is { } text)
                nextLines.Enqueue(text, (ParseTime(text) ?? previousTime, logIndex));
        }
    }

    private static DateTimeOffset? ParseTime(string line) =>
        DateTimeOffset.TryParse(LeadingTime().Match(line).Groups[1].ValueSpan, CultureInfo.InvariantCulture, out var at)
            ? at
            : null;

    /// <summary>
    /// Matches the timestamp at the start of a line, in the journal's format or in either format of a node's log.
    /// </summary>
    [GeneratedRegex("""^(?:\{"time":")?(\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:?\d\d))""")]
    private static partial Regex LeadingTime();
}
