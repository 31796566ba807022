using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>The comparisons of the condition language.</summary>
public enum Comparison
{
    Equal,
    NotEqual,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
}

/// <summary>Parses and evaluates comparison operators.</summary>
internal static class Comparisons
{
    public static bool Compare(this Comparison comparison, long left, long right) => comparison switch
    {
        Comparison.Equal => left == right,
        Comparison.NotEqual => left != right,
        Comparison.Less => left < right,
        Comparison.LessOrEqual => left <= right,
        Comparison.Greater => left > right,
        _ => left >= right,
    };

    /// <summary>
    /// Compares two ranges. Returns the result if it is the same for all their values, and else null.
    /// </summary>
    public static bool? CompareBounds(this Comparison comparison, CountBounds left, CountBounds right)
    {
        var minDifference = left.Min - right.Max;
        var maxDifference = left.Max - right.Min;
        var result = comparison.Compare(minDifference, 0);
        // A comparison depends only on the sign of the difference, so testing both ends and zero covers all values.
        var isUniform = comparison.Compare(maxDifference, 0) == result
            && comparison.Compare(Math.Clamp(0, minDifference, maxDifference), 0) == result;
        return isUniform ? result : null;
    }

    public static Comparison? Parse(string symbol) => symbol switch
    {
        "==" => Comparison.Equal,
        "!=" => Comparison.NotEqual,
        "<" => Comparison.Less,
        "<=" => Comparison.LessOrEqual,
        ">" => Comparison.Greater,
        ">=" => Comparison.GreaterOrEqual,
        _ => null,
    };
}
