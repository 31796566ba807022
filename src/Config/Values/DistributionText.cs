namespace Ocf.Scenarios;

/// <summary>
/// Reads and writes a duration that may be random: a fixed time, a range (<c>1ms..5ms</c>) or a distribution
/// (<c>normal(1ms, 300us)</c>).
/// </summary>
internal static class DistributionText
{
    private static readonly string[] DistributionNames = ["normal", "uniform", "exp", "pareto"];

    /// <summary>Parses a span. Returns the diagnostic's code and message, or null on success.</summary>
    public static (string Code, string Message)? Read(string text, out SpanDistribution span)
    {
        span = SpanDistribution.Zero;
        var rangeIndex = text.IndexOf("..", StringComparison.Ordinal);
        var parenthesisIndex = text.IndexOf('(');
        if (parenthesisIndex > 0) return ReadCall(text, parenthesisIndex, out span);
        if (rangeIndex >= 0) return ReadRange(text[..rangeIndex], text[(rangeIndex + 2)..], out span);
        if (TimeText.Read(text, out var single) is { } error) return (Codes.BadTime, error);
        span = SpanDistribution.Fixed(single);
        return null;
    }

    public static string Write(SpanDistribution span)
    {
        var first = TimeText.Write(span.First);
        return span.Kind switch
        {
            DistributionKind.Fixed => first,
            DistributionKind.Uniform => $"{first}..{TimeText.Write(span.Second)}",
            DistributionKind.Normal => $"normal({first}, {TimeText.Write(span.Second)})",
            DistributionKind.Exponential => $"exp({first})",
            _ => $"pareto({first}, {span.ShapeThousandths / 1000m:0.###})",
        };
    }

    private static (string Code, string Message)? ReadRange(string low, string high, out SpanDistribution span)
    {
        span = SpanDistribution.Zero;
        if (TimeText.Read(low, out var min) is { } lowError) return (Codes.BadTime, lowError);
        if (TimeText.Read(high, out var max) is { } highError) return (Codes.BadTime, highError);
        if (min > max)
            return (Codes.BadDistribution, $"the range {low}..{high} is the wrong way round; write {high}..{low}");
        span = min == max ? SpanDistribution.Fixed(min) : SpanDistribution.Uniform(min, max);
        return null;
    }

    private static (string Code, string Message)? ReadCall(string text, int parenthesisIndex, out SpanDistribution span)
    {
        span = SpanDistribution.Zero;
        var name = text[..parenthesisIndex].Trim();
        if (name == "lognormal")
            return (Codes.NotSupportedYet, "'lognormal' is not supported yet; use normal, exp or pareto");
        if (!DistributionNames.Contains(name))
            return (Codes.BadDistribution, $"unknown distribution '{name}'.{Suggestion.For(name, DistributionNames)}");
        if (!text.EndsWith(')')) return (Codes.BadDistribution, $"'{text}' lacks its closing parenthesis");
        var arguments = text[(parenthesisIndex + 1)..^1].Split(',', StringSplitOptions.TrimEntries);
        var argumentCount = name == "exp" ? 1 : 2;
        if (arguments.Length != argumentCount || arguments[0].Length == 0)
            return (Codes.BadDistribution, $"'{name}' takes {DescribeArguments(name)}");
        if (TimeText.Read(arguments[0], out var first) is { } error) return (Codes.BadTime, error);
        switch (name)
        {
            case "exp":
                span = new SpanDistribution(DistributionKind.Exponential, first, TimeSpan.Zero);
                return null;
            case "uniform":
                return ReadRange(arguments[0], arguments[1], out span);
            case "pareto":
                return ReadPareto(first, arguments[1], out span);
            default:
                if (TimeText.Read(arguments[1], out var deviation) is { } deviationError)
                    return (Codes.BadTime, deviationError);
                span = new SpanDistribution(DistributionKind.Normal, first, deviation);
                return null;
        }
    }

    private static (string Code, string Message)? ReadPareto(TimeSpan min, string shape, out SpanDistribution span)
    {
        span = SpanDistribution.Zero;
        var isShortDecimal = shape.Length is > 0 and <= 6 && shape.All(each => each == '.' || char.IsAsciiDigit(each));
        if (!isShortDecimal || !decimal.TryParse(shape, out var value) || value is < 1 or > 100)
            return (
                Codes.BadDistribution, $"the shape '{shape}' of 'pareto' must be a number from 1 to 100, such as 1.8");
        // The shape is stored in thousandths.
        span = new SpanDistribution(DistributionKind.Pareto, min, TimeSpan.Zero, (int)(value * 1000));
        return null;
    }

    private static string DescribeArguments(string name) => name switch
    {
        "normal" => "a mean and a deviation: normal(5ms, 1ms)",
        "uniform" => "the least and the most: uniform(1ms, 5ms)",
        "exp" => "a mean: exp(5ms)",
        _ => "the least and a shape: pareto(300us, 1.8)",
    };
}
