using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>
/// Strict parsers for CIB values. They use the lenient parsers of <see cref="Written"/>, which guess a value for
/// invalid text, but validate the text first and return null if it is invalid.
/// </summary>
internal static partial class CibValue
{
    private static readonly TimeSpan MatchTimeout = TimeSpan.FromSeconds(2);

    /// <summary>POSIX character classes, which .NET lacks, and their equivalents inside brackets.</summary>
    private static readonly (string Name, string Characters)[] PosixClasses =
    [
        ("[:digit:]", "0-9"), ("[:alpha:]", "a-zA-Z"), ("[:alnum:]", "a-zA-Z0-9"), ("[:lower:]", "a-z"),
        ("[:upper:]", "A-Z"), ("[:xdigit:]", "0-9a-fA-F"), ("[:space:]", @"\s"), ("[:punct:]", @"\p{P}"),
    ];

    public static bool? ParseBoolean(string text)
    {
        if (Written.IsTrue(text)) return true;
        if (text.ToLowerInvariant() is "false" or "off" or "no" or "n" or "0") return false;
        return null;
    }

    public static int? ParseScore(string text)
    {
        var normalized = text.Trim().ToUpperInvariant();
        return ScorePattern().IsMatch(normalized) ? Written.Score(normalized) : null;
    }

    public static int? ParseCount(string text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) && number >= 0 ? number : null;

    public static TimeSpan? ParseDuration(string text)
    {
        var trimmed = text.Trim();
        if (!DurationPattern().IsMatch(trimmed)) return null;
        var milliseconds = Written.Milliseconds(trimmed);
        return milliseconds <= TimeText.Max.TotalMilliseconds ? TimeSpan.FromMilliseconds(milliseconds) : null;
    }

    /// <summary>Parses a duration that must be greater than zero.</summary>
    public static TimeSpan? ParseTimeout(string text) => ParseDuration(text) is { Ticks: > 0 } time ? time : null;

    /// <summary>Parses the name of an enum member, ignoring case. A number is not accepted.</summary>
    public static T? ParseEnum<T>(string text) where T : struct, Enum =>
        text.All(char.IsAsciiLetter) && Enum.TryParse<T>(text, ignoreCase: true, out var value) ? value : null;

    public static Role? ParseRole(string text) => text.ToLowerInvariant() switch
    {
        "master" => Role.Promoted,
        "slave" => Role.Unpromoted,
        _ => ParseEnum<Role>(text),
    };

    /// <summary>
    /// Matches a name against a POSIX extended regular expression. Errors are reported at the given element.
    /// </summary>
    /// <exception cref="XmlException">The pattern is invalid, or backtracks without end.</exception>
    public static Match Match(CibElement element, string pattern, string name)
    {
        var translated = PosixClasses.Aggregate(
            pattern, (text, each) => text.Replace(each.Name, each.Characters, StringComparison.Ordinal));
        try
        {
            return MatchInBoundedTime(translated, name);
        }
        catch (Exception fault) when (fault is ArgumentException or RegexMatchTimeoutException)
        {
            throw element.CreateException($"the pattern '{pattern}' is invalid or too slow; simplify it");
        }
    }

    /// <summary>
    /// Prefers the engine whose time is linear. It needs no timeout, which a busy machine exceeds even with a simple
    /// pattern.
    /// </summary>
    private static Match MatchInBoundedTime(string pattern, string name)
    {
        try
        {
            return Regex.Match(name, pattern, RegexOptions.CultureInvariant | RegexOptions.NonBacktracking);
        }
        catch (NotSupportedException)
        {
            // The pattern has a back-reference, or is too large for that engine.
            return Regex.Match(name, pattern, RegexOptions.CultureInvariant, MatchTimeout);
        }
    }

    /// <summary>Matches <c>INFINITY</c> or a decimal number, with an optional sign.</summary>
    [GeneratedRegex(@"^[+-]?(INFINITY|[0-9]{1,18}(\.[0-9]*)?)$")]
    private static partial Regex ScorePattern();

    /// <summary>Matches a number with an optional unit, or an ISO 8601 duration such as <c>PT5M</c>.</summary>
    [GeneratedRegex("^([0-9]{1,12} *(?i:[mu]?s|[mu]?sec|m|min|h|hr)?|P(T?[0-9]{1,9}[WDHMS]){1,6})$")]
    private static partial Regex DurationPattern();
}
