using System.Globalization;
using System.Net;
using System.Text;

namespace Ocf.Charts;

/// <summary>
/// Renders the timeline of an outage, rehearsed or real, as HTML without scripts. Each row has bands: labelled bars
/// that each cover a period. The chart shows the time from <c>start</c> to <c>end</c>, in <see cref="TimeSpan"/> ticks.
/// </summary>
internal sealed class BandChart(long start, long end)
{
    private const int MaxAxisMarks = 10;

    private static readonly long[] StepSeconds = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 10_800, 43_200];

    private readonly StringBuilder _rows = new();

    public static string StyleSheet
    {
        get
        {
            using var reader = new StreamReader(typeof(BandChart).Assembly.GetManifestResourceStream("chart.css")
                ?? throw new InvalidOperationException("chart.css is not in the program"));
            return reader.ReadToEnd();
        }
    }

    /// <summary>How much to show before and after an outage of that length.</summary>
    public static long GetMargin(long length) => Math.Max(length / 4, TimeSpan.TicksPerSecond);

    public static string FormatPercent(double share) =>
        (100 * share).ToString("0.##", CultureInfo.InvariantCulture) + "%";

    /// <summary>Adds a row of bands, unless none of them is visible.</summary>
    public void AddRow(string label, IEnumerable<Band> bands, bool isHeading = false)
    {
        double width = end - start;
        // SVG places the bands, because a strict content security policy forbids style attributes.
        var markup = string.Concat(
            from band in bands
            let left = Math.Max(band.From, start)
            let right = Math.Min(band.Until, end)
            where right > left
            let text = WebUtility.HtmlEncode(band.Text)
            select $"<foreignObject x=\"{FormatPercent((left - start) / width)}\" "
                + $"width=\"{FormatPercent((right - left) / width)}\" height=\"100%\">"
                + $"<i class=\"{band.Style}\" title=\"{text}\">{text}</i></foreignObject>");
        var tag = isHeading ? "b" : "span";
        if (markup != "") _rows.AppendLine($"<{tag}>{WebUtility.HtmlEncode(label)}</{tag}><svg>{markup}</svg>");
    }

    /// <summary>Adds a time axis whose labels count from the time <paramref name="origin"/>.</summary>
    public void AddAxis(string label, long origin)
    {
        var second = TimeSpan.TicksPerSecond;
        var day = TimeSpan.TicksPerDay;
        var minStep = (end - start) / MaxAxisMarks;
        // Use the smallest round step that needs no more marks than allowed, or else a whole number of days.
        var wholeDays = (minStep / day + 1) * day;
        var step = StepSeconds.Select(seconds => seconds * second).FirstOrDefault(ticks => ticks >= minStep, wholeDays);
        var (unit, unitName) = step switch
        {
            >= TimeSpan.TicksPerDay => (day, "d"),
            >= TimeSpan.TicksPerHour => (TimeSpan.TicksPerHour, "h"),
            >= TimeSpan.TicksPerMinute => (TimeSpan.TicksPerMinute, "min"),
            _ => (second, "s"),
        };
        var marks = Enumerable.Range(0, MaxAxisMarks)
            .Select(i => new Band(origin + i * step, origin + (i + 1) * step, "tick", $"{i * step / unit} {unitName}"));
        // Omit a mark that is too close to the end for its label to fit.
        AddRow(label, marks.Where(mark => mark.From + minStep / 2 < end));
    }

    public string ToHtml() => $"<div class=\"chart\">\n{_rows}</div>";
}
