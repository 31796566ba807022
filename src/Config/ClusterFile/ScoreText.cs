using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Reads and writes scores as Pacemaker does: whole numbers, and <c>INFINITY</c> with or without a sign.
/// </summary>
internal static class ScoreText
{
    public static string Write(int score) => score switch
    {
        Score.Infinity => "INFINITY",
        Score.MinusInfinity => "-INFINITY",
        _ => $"{score}",
    };

    /// <summary>
    /// Parses a score, or returns <paramref name="defaultValue"/> if it is absent or invalid.
    /// <paramref name="keyDescription"/> names the key in error messages.
    /// </summary>
    public static int Read(ValueReader values, YamlNode? node, string keyDescription, int defaultValue)
    {
        if (values.Scalar(node, keyDescription) is not { } scalar) return defaultValue;
        switch (scalar.Value)
        {
            case "INFINITY" or "+INFINITY":
                return Score.Infinity;
            case "-INFINITY":
                return Score.MinusInfinity;
            default:
                return values.Number(
                    scalar, $"{keyDescription} (a score)", defaultValue, Score.MinusInfinity, Score.Infinity);
        }
    }
}
