using System.Globalization;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>Parses and edits the text forms of WAL positions and timeline history files.</summary>
/// <remarks>
/// Each line of a history file describes a fork: a timeline, the position at which the history left it, and a reason,
/// separated by tabs.
/// </remarks>
internal static class WalText
{
    private const string RestoreReason = "restored by Ocf at ";

    /// <summary>Parses a history file.</summary>
    /// <param name="text">The history file of the last timeline; empty for the first timeline, which has none.</param>
    /// <param name="end">Where the last timeline ends.</param>
    public static TimelineHistory ParseHistory(string text, WalPosition end)
    {
        List<WalPosition> ends = [];
        foreach (var fork in text.Split('\n').Select(ParseFork).OfType<WalPosition>())
        {
            // Normally the positions grow from line to line. But a restore may stop on an ancestor of its target
            // timeline, and PostgreSQL then still lists all timelines up to the target. If timeline 1 ends at 50, and
            // a later line has the position 30, the history really left timeline 1 at 30, so drop the lines in between.
            var ancestorIndex = ends.FindIndex(each => each.Lsn > fork.Lsn);
            if (ancestorIndex < 0) ends.Add(fork);
            else ends = [.. ends[..ancestorIndex], ends[ancestorIndex] with { Lsn = fork.Lsn }];
        }

        return new([.. ends, end]);
    }

    /// <summary>
    /// Derives an ancestor timeline's history file from that of a descendant, which begins with the same lines.
    /// </summary>
    public static string DeriveAncestorHistoryFile(int ancestor, string text)
    {
        var lines = text.Split('\n');
        var count = Array.FindLastIndex(lines, line => ParseFork(line)?.Timeline < ancestor) + 1;
        return string.Concat(lines.Take(count).Select(line => line + '\n'));
    }

    /// <summary>
    /// Replaces the reason of the last fork with a note that a restore caused it. The history files of all later
    /// timelines repeat that line.
    /// </summary>
    public static string WithRestoreAsReason(string text, DateTimeOffset time) =>
        $"{text[..text.LastIndexOf('\t')]}\t{RestoreReason}{time:O}\n";

    /// <summary>
    /// Returns each timeline that a restore has left, and the time of that restore in microseconds since 1970.
    /// </summary>
    public static IEnumerable<(int Timeline, long Time)> ParseRestores(string text)
    {
        foreach (var line in text.Split('\n'))
        {
            if (ParseFork(line) is not { } fork || line.Split(RestoreReason) is not [_, var timeText]) continue;
            if (!DateTimeOffset.TryParse(timeText, CultureInfo.InvariantCulture, out var time)) continue;
            yield return (fork.Timeline, (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond);
        }
    }

    /// <summary>Parses a position such as <c>16/B374D848</c>. Returns zero for other text, such as SQL NULL.</summary>
    public static ulong ParseLsn(string text) =>
        text.Split('/') is [var high, var low] ? ParseHex(high) << 32 | ParseHex(low) : 0;

    /// <summary>Parses a hexadecimal number; returns zero for other text.</summary>
    public static ulong ParseHex(string digits) =>
        ulong.TryParse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var number) ? number : 0;

    /// <summary>Parses one line of a history file; returns null for a comment or any other text.</summary>
    private static WalPosition? ParseFork(string line)
    {
        if (line.Split('\t') is not [var timelineText, var lsn, ..]) return null;
        if (ServerOptions.ParseNumber(timelineText) is not { } timeline || timeline <= 0) return null;
        return new WalPosition(timeline, ParseLsn(lsn));
    }
}
