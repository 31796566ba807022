using System.Globalization;

namespace Ocf.Resources;

/// <summary>Scores as Pacemaker counts them: a million is infinite, and minus infinity beats plus infinity.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Score
{
    public const int Infinity = 1_000_000;

    public const int MinusInfinity = -Infinity;

    /// <summary>Parses a score, or returns null if the text is not one.</summary>
    public static int? Parse(string text)
    {
        var number = text.AsSpan().TrimStart("+-");
        var isNegative = text.StartsWith('-');
        if (number.Equals("INFINITY", StringComparison.OrdinalIgnoreCase)) return isNegative ? MinusInfinity : Infinity;
        if (!long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var value)) return null;
        return (int)Math.Clamp(isNegative ? -value : value, MinusInfinity, Infinity);
    }

    internal static int Clamp(int number) => Math.Clamp(number, MinusInfinity, Infinity);

    public static int Add(int left, int right)
    {
        if (left <= MinusInfinity || right <= MinusInfinity) return MinusInfinity;
        if (left >= Infinity || right >= Infinity) return Infinity;
        return Math.Clamp(left + right, MinusInfinity, Infinity);
    }
}
