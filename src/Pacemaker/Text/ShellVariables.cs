using System.Text;
using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>
/// Tracks the variables of a shell script that configures Pacemaker, and expands the script's words as a shell would.
/// After <c>IP=10.0.0.1</c>, the word <c>ip=$IP</c> becomes <c>ip=10.0.0.1</c>. The script is never run, so a value
/// that depends on the environment or on the output of a command is "unknown", and stays as it is written.
/// </summary>
internal sealed partial class ShellVariables
{
    private const int MaxExpandedLength = 16 << 20;

    /// <summary>
    /// The pattern of whatever a shell would expand: a command substitution, <c>$NAME</c>, <c>${NAME}</c>,
    /// <c>${NAME:-DEFAULT}</c>, and the other forms in braces or brackets, whose values are always unknown here.
    /// </summary>
    private const string ExpansionSyntax = ShellLexer.Substitution
        + """ | \$(?<name>\w+|[@*?\#$]) | \$\{(?<name>\w+)(:-((?<default>[^}$`"']*) | "(?<default>[^}$`"'\s]*)"))?\}"""
        + """ | \$\{[^}]*\} | \$\[[^\]]*\]""";

    // A null value means that the variable is unknown.
    private readonly Dictionary<string, string?> _values = new(StringComparer.Ordinal);
    private readonly HashSet<string> _alwaysUnknown = new(StringComparer.Ordinal);

    // The total length of all text that has been expanded. It is limited, because loops can make it grow exponentially.
    private long _expandedLength;

    /// <summary>The names that were expanded.</summary>
    public HashSet<string> UsedNames { get; } = new(StringComparer.Ordinal);

    public static bool IsAssignment(CibWord word) => AssignmentPattern().IsMatch(word.Text);

    /// <param name="value">Null if it is unknown.</param>
    public void Set(string name, string? value) => _values[name] = _alwaysUnknown.Contains(name) ? null : value;

    /// <summary>Makes a variable permanently unknown, even after later assignments.</summary>
    public void MarkAlwaysUnknown(string name)
    {
        _alwaysUnknown.Add(name);
        Set(name, null);
    }

    /// <summary>
    /// Makes each variable unknown that the word names without a '$'. A command that gets a bare name, as in
    /// <c>read NAME</c>, may change that variable.
    /// </summary>
    public void ForgetNamesIn(CibWord word)
    {
        foreach (var name in BareNamePattern().Matches(word.Text).Select(each => each.Value)) Set(name, null);
    }

    public void ForgetAll()
    {
        foreach (var name in _values.Keys.ToList()) Set(name, null);
    }

    /// <summary>Applies <c>NAME=VALUE</c>. Appending with <c>+=</c>, or an array, makes the variable unknown.</summary>
    /// <param name="isCertain">
    /// False if the assignment may not take effect, so that the variable may keep an earlier value.
    /// </param>
    public void Assign(CibWord word, bool isCertain)
    {
        var name = word.Name.TrimEnd('+');
        var unknownParts = new List<CibWord>();
        var value = Expand(word, unknownParts, splitsWords: false)[0].Value;
        var isAppend = name != word.Name;
        var isArray = word.Value is ['(', ..];
        // An assignment may not run, as in a branch. The value still counts as known if the variable had no value
        // before, or had the same value.
        var isUnambiguous = isCertain || _values.GetValueOrDefault(name, value) == value;
        var isKnown = unknownParts is [] && !isAppend && !isArray && isUnambiguous;
        Set(name, isKnown ? value : null);
    }

    /// <summary>Removes a word's quotes and expands its variables. Returns the resulting words.</summary>
    /// <param name="unknownParts">Receives the parts that cannot be expanded, and are left as written.</param>
    /// <param name="splitsWords">Whether the value of a variable outside quotes is split at its blanks.</param>
    public List<CibWord> Expand(CibWord word, List<CibWord> unknownParts, bool splitsWords = true)
    {
        var text = new StringBuilder();
        var isInDoubleQuotes = false;
        var hasQuotes = false;
        for (var offset = 0; offset < word.Text.Length;)
        {
            var match = WordPartPattern().Match(word.Text, offset);
            // Inside double quotes, a single quote is an ordinary character, so only one character is consumed.
            var startsSingleQuotes = match.Value is ['\'', ..] or ['$', '\'', ..];
            var part = isInDoubleQuotes && startsSingleQuotes ? match.Value[..1] : match.Value;
            offset += part.Length;
            hasQuotes |= part[0] is '"' or '\'';
            if (part == "\"") isInDoubleQuotes = !isInDoubleQuotes;
            // Null means that the value of this part is unknown.
            var value = part switch
            {
                // A double quote, or a line continuation.
                "\"" or "\\\n" => "",
                // 'text'
                ['\'', .. var inner, '\''] => inner,
                // $'text', whose escape sequences are not interpreted here.
                ['$', '\'', .. var inner, '\''] => inner.Contains('\\') ? null : inner,
                // The '$' of $"text", which only marks the text for translation.
                "$" when !isInDoubleQuotes && word.Text.AsSpan(offset) is ['"', ..] => "",
                // An escaped character. Inside double quotes, a backslash escapes only these four.
                ['\\', var escaped] when !isInDoubleQuotes || "$`\"\\".Contains(escaped) => $"{escaped}",
                // A variable, a command substitution, or a placeholder in angle brackets.
                ['$' or '`' or '<', _, ..] => EvaluateExpansion(match),
                // A list or range in braces, such as {a,b} or {1..3}.
                ['{', _, ..] when !isInDoubleQuotes => null,
                _ => part,
            };
            var isUnquotedExpansion = !isInDoubleQuotes && part is ['$', not '\'', ..];
            if (value is null) unknownParts.Add(word.WithText(part));
            // Mark the blanks in the value with null characters, which no script contains, and split there below.
            else if (splitsWords && isUnquotedExpansion) value = string.Join('\0', value.Split());
            text.Append(CountAgainstLimit(value ?? part, word));
        }

        var words = text.ToString().Split('\0', StringSplitOptions.RemoveEmptyEntries);
        // As in a shell, "" is one empty word, whereas an empty variable without quotes is no word at all.
        return words is [] && hasQuotes ? [word.WithText("")] : [.. words.Select(word.WithText)];
    }

    /// <summary>
    /// Expands the variables in a here-document. Quotes have no meaning there, and the text is not split into words.
    /// </summary>
    public CibWord ExpandDocument(CibWord document, List<CibWord> unknownParts)
    {
        // The shell expands nothing in a here-document whose delimiter is quoted, as in <<'EOF'.
        var isDelimiterQuoted = document.UnquotedLength == 0;
        if (isDelimiterQuoted) return document;

        // Track the line of each expansion, so that an unknown one can be reported at its position.
        var line = document.Line;
        var lineCountedTo = 0;
        return document.WithText(ExpansionPattern().Replace(document.Text, match =>
        {
            line += document.Text.AsSpan(lineCountedTo..match.Index).Count('\n');
            lineCountedTo = match.Index;
            var value = match.Value is ['\\', var escaped] ? $"{escaped}" : EvaluateExpansion(match);
            if (value is null) unknownParts.Add(document.WithText(match.Value) with { Line = line });
            return CountAgainstLimit(value ?? match.Value, document);
        }));
    }

    /// <summary>Adds the text to the total size of all expansions, and returns it. Throws above the limit.</summary>
    private string CountAgainstLimit(string text, CibWord word)
    {
        _expandedLength += text.Length + 1;
        if (_expandedLength > MaxExpandedLength)
            throw word.CreateFault("the variables and loops expand to more than 16 MiB; use 'pcs cluster cib' instead");
        return text;
    }

    /// <summary>Returns the value of an expansion, or null if it is unknown.</summary>
    private string? EvaluateExpansion(Match match)
    {
        if (SideEffectPattern().IsMatch(match.Value))
            ForgetNamesIn(new CibWord(match.Value, Line: 0, Column: 0, UnquotedLength: 0));
        var name = match.Groups["name"].Value;
        var defaultValue = match.Groups["default"];
        UsedNames.Add(name);
        // ${NAME:-DEFAULT} uses the default if the variable is empty or was never assigned, but not if it is unknown.
        var isUnsetOrEmpty = _values.GetValueOrDefault(name, "") == "";
        return defaultValue.Success && isUnsetOrEmpty ? defaultValue.Value : _values.GetValueOrDefault(name);
    }

    [GeneratedRegex(@"^[A-Za-z_]\w*\+?=")]
    private static partial Regex AssignmentPattern();

    [GeneratedRegex(@"(?<![\w$])[A-Za-z_]\w*")]
    private static partial Regex BareNamePattern();

    /// <summary>Matches an expansion that assigns a variable, such as <c>$((n++))</c> and <c>${n:=1}</c>.</summary>
    [GeneratedRegex(@"^\$(\(\(.*(\+\+|--|=)|\{\w+:?=)")]
    private static partial Regex SideEffectPattern();

    /// <summary>Matches what a shell replaces in a here-document: an escaped character, or an expansion.</summary>
    [GeneratedRegex($$"""\\[$`\\] | {{ExpansionSyntax}}""", RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex ExpansionPattern();

    /// <summary>
    /// Matches the next part of a word: a text in single quotes, an escaped character, an expansion, a placeholder, a
    /// list or range in braces, plain text, or any other single character.
    /// </summary>
    [GeneratedRegex(
        $$"""
        \G(?: '[^']*' | \$'(?>\\.|[^'\\])*' | \\. | {{ExpansionSyntax}} | {{ShellLexer.Placeholder}}
        | \{[\w.-]*,[\w.,-]*\} | \{\w+\.\.\w+\} | [^'"\\$`<{]+ | . )
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline)]
    private static partial Regex WordPartPattern();
}
