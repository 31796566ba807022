using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>A line of a configuration file that sets something.</summary>
internal readonly record struct Assignment(string Name, string Value)
{
    public bool Sets(string name) => Name.Equals(name, StringComparison.OrdinalIgnoreCase);
}

/// <summary>
/// Reads a <c>postgresql.conf</c> with the files that it includes. The server cannot always be asked instead: a stop
/// must find the data although a line has a typo, and a node may return after the old version's programs are gone.
/// </summary>
internal static partial class ConfigurationText
{
    /// <summary>PostgreSQL's limit, which also ends a file that includes itself.</summary>
    private const int MaxDepth = 10;

    /// <summary>
    /// Returns the assignments in the order in which the server reads them. An unreadable file contributes none.
    /// </summary>
    public static List<Assignment> Read(string file)
    {
        List<Assignment> assignments = [];
        AddTo(assignments, file, depth: 0);
        return assignments;
    }

    /// <summary>Returns the effective (last) value of a setting; null if no line sets it.</summary>
    public static string? ValueOf(this List<Assignment> assignments, string name) =>
        assignments.FindLast(each => each.Sets(name)).Value;

    public static IEnumerable<Assignment> Parse(string text) =>
        AssignmentPattern().Matches(text).Select(line => new Assignment(
            line.Groups["name"].Value,
            line.Groups["word"].Success ? line.Groups["word"].Value : Unescape(line.Groups["quoted"].Value)));

    private static void AddTo(List<Assignment> assignments, string file, int depth)
    {
        if (depth > MaxDepth) return;
        foreach (var line in Parse(ServerFiles.ReadIfAccessible(file)))
        {
            var includedPath = Path.Combine(Path.GetDirectoryName(file) ?? "/", line.Value);
            if (line.Sets("include") || line.Sets("include_if_exists")) AddTo(assignments, includedPath, depth + 1);
            else if (line.Sets("include_dir"))
                Array.ForEach(FilesIn(includedPath), each => AddTo(assignments, each, depth + 1));
            else assignments.Add(line);
        }
    }

    /// <summary>Lists the files that <c>include_dir</c> reads. Like the server, this skips hidden files.</summary>
    private static string[] FilesIn(string folder) => Directory.Exists(folder)
        ? [.. Directory.GetFiles(folder, "*.conf", new EnumerationOptions()).Order(StringComparer.Ordinal)]
        : [];

    private static string Unescape(string quoted) => EscapePattern().Replace(quoted, escape => escape.Value[1..] switch
    {
        "b" => "\b",
        "f" => "\f",
        "n" => "\n",
        "r" => "\r",
        "t" => "\t",
        [>= '0' and <= '7', ..] digits => $"{(char)Convert.ToInt32(digits, fromBase: 8)}",
        var other => other,
    });

    /// <summary>Matches a name, an optional equals sign, and a value that is quoted or a single word.</summary>
    [GeneratedRegex(
        @"^[ \t]*(?<name>[\w.$]+)[ \t]*[ \t=][ \t]*('(?<quoted>([^'\\\n]|\\.|'')*)'|(?<word>[^\s#'=]+))",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex AssignmentPattern();

    /// <summary>Matches a doubled quote, or a backslash followed by octal digits or any character.</summary>
    [GeneratedRegex(@"''|\\([0-7]{1,3}|.)")]
    private static partial Regex EscapePattern();
}
