using System.Globalization;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>Reads positions and histories as PostgreSQL writes them.</summary>
internal static class WalText
{
    /// <param name="text">The history file of the last timeline. The first has none.</param>
    /// <param name="end">Where the last timeline ends.</param>
    public static TimelineHistory HistoryOf(string text, WalPosition end) => new(
    [
        .. from line in text.Split('\n')
           let fields = line.Split('\t')
           let timeline = ServerOptions.NumberOf(fields[0]) ?? 0
           where timeline > 0 && fields.Length > 1
           select new WalPosition(timeline, LsnOf(fields[1])),
        end,
    ]);

    /// <summary>Reads a position such as <c>16/B374D848</c>. NULL is zero.</summary>
    public static ulong LsnOf(string text) => text.Split('/') is [var high, var low] ? Hex(high) << 32 | Hex(low) : 0;

    public static ulong Hex(string digits) =>
        ulong.TryParse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
