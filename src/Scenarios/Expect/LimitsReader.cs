using System.Globalization;

namespace Ocf.Scenarios;

/// <summary>
/// Reads <c>expect.limits</c> of a scenario file: bounds on statistics of a metric, such as its p99, over all seeds.
/// </summary>
internal sealed class LimitsReader(ScenarioReadContext context, Testbed testbed)
{
    private static readonly string[] CommonStatistics = ["p50", "p90", "p95", "p99", "max", "min", "mean"];

    public IReadOnlyList<Limit> Read(YamlNode? node)
    {
        var limits = new List<Limit>();
        foreach (var item in context.Values.List(node, "'limits'"))
            if (context.Values.Mapping(item, "a limit") is { } limit && ReadLimit(limit) is { } parsedLimit)
                limits.Add(parsedLimit);
        return limits;
    }

    private Limit? ReadLimit(MappingReader reader)
    {
        var metric = ReadMetric(reader.Require("metric"));
        var bounds = new List<LimitBound>();
        foreach (var (key, value) in reader.Mapping.Entries)
        {
            if (ParseStatistic(key.Value) is not { } statistic) continue;
            // Getting a key marks it as known, so that Finish does not report it.
            reader.Get(key.Value);
            if (metric is not null && ReadBound(key.Value, statistic, value, metric) is { } bound) bounds.Add(bound);
        }

        // Make the common statistics known even if they are absent, so that they are suggested for a misspelled key.
        foreach (var known in CommonStatistics) reader.Get(known);
        reader.MarkUnsupported("outside", "during", "from", "until");
        var isWellFormed = reader.Finish();
        var lacksBounds = metric is not null && bounds.Count == 0;
        if (isWellFormed && lacksBounds && !context.Values.Diagnostics.HasErrors)
            context.ReportError(
                reader.Mapping.Place, Codes.MissingKey, "the limit bounds nothing; give it p50, p99, max, min or mean");
        return metric is null ? null : new Limit(metric.Name, bounds, reader.Mapping.Place.Line);
    }

    private Metric? ReadMetric(YamlNode? node)
    {
        if (context.Values.Scalar(node, "'metric'") is not { } name) return null;
        if (testbed.FindMetric(name.Value) is { } metric) return metric;
        var hint = Suggestion.Hint(name.Value, testbed.Metrics.Select(each => each.Name), "metrics");
        context.ReportError(name.Place, Codes.UnknownMetric, $"unknown metric '{name.Value}'.{hint}");
        return null;
    }

    /// <summary>Parses <c>max</c>, <c>min</c>, <c>mean</c>, or <c>p1</c> to <c>p99</c>; null for another key.</summary>
    private static (Statistic Statistic, int Percentile)? ParseStatistic(string key)
    {
        switch (key)
        {
            case "max":
                return (Statistic.Max, 0);
            case "min":
                return (Statistic.Min, 0);
            case "mean":
                return (Statistic.Mean, 0);
            default:
                var digits = key.StartsWith('p') && key.Length <= 3 ? key[1..] : "";
                if (!int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var percentile))
                    return null;
                return percentile is > 0 and < 100 ? (Statistic.Percentile, percentile) : null;
        }
    }

    /// <summary>Reads a bound such as <c>p99: "&lt; 30s"</c>. Returns null after reporting an error.</summary>
    private LimitBound? ReadBound(
        string key, (Statistic Statistic, int Percentile) statistic, YamlNode node, Metric metric)
    {
        if (context.Values.Scalar(node, $"'{key}'") is not { } scalar) return null;
        var text = scalar.Value.Trim();
        var sign = GetComparisonOperator(text);
        if (Comparisons.Parse(sign) is not { } comparison)
        {
            context.ReportError(
                scalar.Place, Codes.BadNumber, $"'{text}' is not a bound; write it as \"< 30s\" or \"<= 3\"");
            return null;
        }

        var number = text[sign.Length..].Trim();
        if (ReadNumber(scalar, number, metric) is not { } value) return null;
        return new LimitBound(statistic.Statistic, statistic.Percentile, comparison, value, $"{key} {text}");
    }

    /// <summary>Returns the comparison sign with which the text begins; empty if there is none.</summary>
    private static string GetComparisonOperator(string text)
    {
        if (text.StartsWith("<=", StringComparison.Ordinal) || text.StartsWith(">=", StringComparison.Ordinal))
            return text[..2];
        return text.StartsWith('<') || text.StartsWith('>') ? text[..1] : "";
    }

    private long? ReadNumber(YamlScalar scalar, string number, Metric metric)
    {
        if (metric.Unit == MetricUnit.Microseconds)
        {
            if (TimeText.Read(number, out var span) is not { } error) return span.Ticks / TimeSpan.TicksPerMicrosecond;
            context.ReportError(scalar.Place, Codes.BadTime, error);
            return null;
        }

        if (long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var value)) return value;
        context.ReportError(
            scalar.Place, Codes.BadNumber, $"'{number}' is not a whole number, which '{metric.Name}' counts in");
        return null;
    }
}
