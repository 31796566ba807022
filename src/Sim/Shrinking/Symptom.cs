using System.Text.RegularExpressions;
using Ocf.Configuration;

namespace Ocf.Sim;

/// <summary>
/// Classifies a failure by its message with all names and numbers blanked out. One invariant can fail in several ways
/// with different causes, such as no view forming or a resource not running. Two failures are of the same kind if their
/// symptoms are equal.
/// </summary>
internal static partial class Symptom
{
    private const string Blank = "_";

    public static IReadOnlySet<string> CollectNames(IEnumerable<ClusterConfiguration> files) => files.SelectMany(file =>
        (string[])
        [
            .. file.AllNodes.Select(file.NameOf), .. file.Nodes.Select(each => each.Zone),
            .. file.Resources.Select(each => each.Id), .. file.Groups.Select(each => each.Id),
            .. file.Fencing.Select(each => each.Id), .. file.Tickets.Select(each => each.Ticket),
            .. file.ArbitratedTickets.SelectMany(each => each.Sites.Append(each.Id)),
        ]).ToHashSet(StringComparer.Ordinal);

    public static string FromMessage(string message, IReadOnlySet<string> names)
    {
        var blanked = WordPattern().Replace(message, word =>
            names.Contains(word.Value) || word.Value[0] == '\'' || word.Value.Any(char.IsAsciiDigit)
                ? Blank
                : word.Value);
        return BlankListPattern().Replace(blanked, Blank);
    }

    /// <summary>Matches quoted text, or a word whose parts may be joined by '-', '.', ':' or '/'.</summary>
    [GeneratedRegex(@"(?<!\w)'[^']*'|\w+(?:[-.:/]\w+)*")]
    private static partial Regex WordPattern();

    /// <summary>Matches a list of blanks, such as "_, _ and _", so that the length of a list does not matter.</summary>
    [GeneratedRegex("_(?:(?:, | and | )_)+")]
    private static partial Regex BlankListPattern();
}
