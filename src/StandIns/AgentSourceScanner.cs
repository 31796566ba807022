using System.Text.RegularExpressions;
using Ocf.Real;

namespace Ocf.StandIns;

/// <summary>A call of one of Pacemaker's tools in the text of an agent.</summary>
/// <param name="Program">The name of the tool, or its absolute path.</param>
/// <param name="Words">
/// The arguments. <see cref="AgentSourceScanner.UnknownText"/> replaces any part that is known only at run time.
/// </param>
internal sealed record SourceCall(string Program, IReadOnlyList<string> Words)
{
    public string Tool => Path.GetFileName(Program);

    /// <summary>Returns the tool or option in this call that has no stand-in, or null if all have one.</summary>
    public string? FindUnsupportedPart()
    {
        try
        {
            var call = new ToolCall(Tool, Words);
            // Judge the combination of options only if there is no operand, which may be a variable with more options.
            return call.Operands.Count == 0 ? call.UnsupportedCombination : null;
        }
        catch (UnsupportedCall unsupported)
        {
            return unsupported.Message;
        }
    }
}

/// <summary>
/// Finds the calls of Pacemaker's tools in an agent written in shell, Perl or Python, without running it. It follows
/// variables and functions that stand for a tool, and misses options that the agent computes.
/// </summary>
internal static partial class AgentSourceScanner
{
    /// <summary>The placeholder, an ellipsis, for text that is known only at run time.</summary>
    public const string UnknownText = "\u2026";

    private const int MaxBytes = 1 << 20;

    public static IReadOnlyList<SourceCall> FindCalls(string path)
    {
        // Append the shell libraries that the agent includes.
        var text = ReadScript(path);
        var libraries = Path.Combine(AgentHost.StandardRoot, "lib", "heartbeat");
        text += string.Concat(
            LibraryIncludePattern().Matches(text).Select(each => ReadScript($"{libraries}/{each.Groups[1]}")));

        text = DocumentationPattern().Replace(text, "");
        text = LineContinuationPattern().Replace(text, " ");

        // Replace two wrapper functions of the agents' shell library by the tools that they run.
        text = text.Replace("ocf_promotion_score ", "crm_attribute -p ").Replace("crm_mon_no_validation", "crm_mon");
        text = ExpandAliases(text);
        return
        [
            .. from match in ToolCallPattern().Matches(text)
               let call = new SourceCall(match.Groups["program"].Value, SplitArguments(match.Groups["rest"].Value))
               where AgentCommands.Names.Contains(call.Tool) && call.Words.Any(word => word is ['-', _, ..])
               select call,
        ];
    }

    /// <summary>
    /// Removes the definitions of variables and functions that stand for a tool, and replaces each use by the command.
    /// </summary>
    private static string ExpandAliases(string text)
    {
        var aliases = new Dictionary<string, string>();
        text = AliasDefinitionPattern().Replace(text, match =>
        {
            var command = match.Groups["command"].Value;
            var program = Path.GetFileName(command.Split(' ', '"')[0]);
            if (!AgentCommands.Names.Contains(program)) return match.Value;
            aliases[match.Groups["name"].Value] = command;
            return "";
        });
        return IdentifierPattern()
            .Replace(text, match => aliases.GetValueOrDefault(match.Value.Trim('$', '{', '}'), match.Value));
    }

    /// <summary>Returns the text of a script, or an empty string if the file is missing, too large or binary.</summary>
    private static string ReadScript(string path)
    {
        if (new FileInfo(path) is not { Exists: true, Length: <= MaxBytes }) return "";
        var text = File.ReadAllText(path);
        return text.Contains('\0') ? "" : text;
    }

    /// <summary>Splits the text after a tool's name into its arguments, without their quotes.</summary>
    private static string[] SplitArguments(string rest)
    {
        // Repeat, because expansions can be nested, and each pass replaces only the innermost.
        while (ExpansionPattern().IsMatch(rest)) rest = ExpansionPattern().Replace(rest, UnknownText);
        rest = rest.Replace("\\\"", "'");
        return [.. ArgumentPattern().Matches(rest)
            .Select(word => QuotedStringPattern().Replace(word.Groups[1].Value, "$2"))];
    }

    /// <summary>Matches a line that includes a shell library, and captures its file name.</summary>
    [GeneratedRegex(@"^\s*\. \S*/([\w-]+\.sh)\b", RegexOptions.Multiline)]
    private static partial Regex LibraryIncludePattern();

    /// <summary>Matches text that is not code: comment lines, descriptions in metadata, and Perl's POD.</summary>
    [GeneratedRegex(@"^[ \t]*#.*|<(long|short)desc(?s:.*?)</\1desc>|^=[a-z](?s:.*?)^=cut", RegexOptions.Multiline)]
    private static partial Regex DocumentationPattern();

    /// <summary>Matches a line break inside a command: one after a backslash or a comma.</summary>
    [GeneratedRegex(@"\\+\n|,\n")]
    private static partial Regex LineContinuationPattern();

    /// <summary>
    /// Matches a variable that holds a command, or a short function that passes its arguments on to a command.
    /// </summary>
    [GeneratedRegex(
        """
        \b(?<name>[A-Z_]+)\ *=\ *"?(?<command>[\w/${}]+(\ .*?)?)"?;?$
        | ^(?<name>\w+)\(\)\ \{\n([^}\n].*\n){0,3}?\s*"?(?<command>\S.*)\ "\$@"\n\}
        """,
        RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex AliasDefinitionPattern();

    /// <summary>Matches a possible use of an alias: <c>${NAME}</c>, <c>$NAME</c> or a bare word.</summary>
    [GeneratedRegex(@"\$\{\w+\}|\$?\w+")]
    private static partial Regex IdentifierPattern();

    /// <summary>
    /// Matches a tool's name, with or without its absolute path, if an option or a variable follows. The group
    /// <c>rest</c> is the remainder of the line.
    /// </summary>
    [GeneratedRegex(
        """
        (?<program>((?<![\w}"])/[a-z/]+/)?(?<![\w$-])(crm\w+|cibadmin|attrd_updater|stonith_admin))
        (?="?,?[\ \t]+"?[-$])(?=(?<rest>.*))
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex ToolCallPattern();

    /// <summary>Matches what is computed at run time: <c>$(…)</c>, <c>(…)</c>, <c>${…}</c> or a variable.</summary>
    [GeneratedRegex(@"\$?\([^()]*\)|\$\{[^{}]*\}|\$(\w+|[@*])")]
    private static partial Regex ExpansionPattern();

    /// <summary>
    /// Matches the next argument, directly after the previous one. Matching ends at a redirection, a comment or the end
    /// of the command.
    /// </summary>
    [GeneratedRegex("""\G"?[ \t,]+(?!\d>|#)((?:"[^" ][^"]*"|""|'[^']*'|[^\s,"'`|;&<>)}])+)""")]
    private static partial Regex ArgumentPattern();

    /// <summary>Matches a quoted string. Group 2 is its content.</summary>
    [GeneratedRegex("""(["'])(.*?)\1""")]
    private static partial Regex QuotedStringPattern();
}
