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

    /// <summary>The result that all values in the two ranges give; null if they do not agree.</summary>
    public static bool? Decide(this Comparison comparison, CountBounds left, CountBounds right)
    {
        var lowest = left.Least - right.Most;
        var highest = left.Most - right.Least;
        var result = comparison.Compare(lowest, 0);
        // A comparison depends only on the sign of the difference, so the two ends and zero stand for all values.
        var isUniform = comparison.Compare(highest, 0) == result
            && comparison.Compare(Math.Clamp(0, lowest, highest), 0) == result;
        return isUniform ? result : null;
    }

    public static Comparison? Read(string sign) => sign switch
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
