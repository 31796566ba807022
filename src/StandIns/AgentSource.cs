using System.Text.RegularExpressions;
using Ocf.Real;

namespace Ocf.StandIns;

/// <summary>A call of one of Pacemaker's tools in the text of an agent.</summary>
/// <param name="Program">The name of the tool, or its absolute path.</param>
/// <param name="Words">
/// The arguments. <see cref="AgentSource.Unknown"/> replaces any part that is known only at run time.
/// </param>
internal sealed record SourceCall(string Program, IReadOnlyList<string> Words)
{
    public string Tool => Path.GetFileName(Program);

    /// <summary>The tool or option that has no stand-in; null if all have one.</summary>
    public string? Unsupported()
    {
        try
        {
            var call = new ToolCall(Tool, Words);
            // A variable may hold further options.
            return call.Operands.Count == 0 ? call.UnsupportedForm : null;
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
internal static partial class AgentSource
{
    public const string Unknown = "\u2026";

    private const int MaxBytes = 1 << 20;

    public static IReadOnlyList<SourceCall> CallsIn(string path)
    {
        var text = Read(path);
        var libraries = Path.Combine(AgentHost.StandardRoot, "lib", "heartbeat");
        text += string.Concat(Library().Matches(text).Select(each => Read($"{libraries}/{each.Groups[1]}")));
        text = Continuation().Replace(Prose().Replace(text, ""), " ")
            .Replace("ocf_promotion_score ", "crm_attribute -p ").Replace("crm_mon_no_validation", "crm_mon");
        var aliases = new Dictionary<string, string>();
        text = Alias().Replace(text, match =>
        {
            var command = match.Groups["command"].Value;
            if (!AgentCommands.Names.Contains(Path.GetFileName(command.Split(' ', '"')[0]))) return match.Value;
            aliases[match.Groups["name"].Value] = command;
            return "";
        });
        text = Name().Replace(text, match => aliases.GetValueOrDefault(match.Value.Trim('$', '{', '}'), match.Value));
        return
        [
            .. from match in Call().Matches(text)
               let call = new SourceCall(match.Groups["program"].Value, WordsOf(match.Groups["rest"].Value))
               where AgentCommands.Names.Contains(call.Tool) && call.Words.Any(word => word is ['-', _, ..])
               select call,
        ];
    }

    /// <summary>Returns the text of a script, or an empty string for a compiled agent.</summary>
    private static string Read(string path) =>
        new FileInfo(path) is { Exists: true, Length: <= MaxBytes } && File.ReadAllText(path) is var text
        && !text.Contains('\0')
            ? text
            : "";

    private static string[] WordsOf(string rest)
    {
        while (Expansion().IsMatch(rest)) rest = Expansion().Replace(rest, Unknown);
        rest = rest.Replace("\\\"", "'");
        return [.. Word().Matches(rest).Select(word => Quoted().Replace(word.Groups[1].Value, "$2"))];
    }

    [GeneratedRegex(@"^\s*\. \S*/([\w-]+\.sh)\b", RegexOptions.Multiline)]
    private static partial Regex Library();

    [GeneratedRegex(@"^[ \t]*#.*|<(long|short)desc(?s:.*?)</\1desc>|^=[a-z](?s:.*?)^=cut", RegexOptions.Multiline)]
    private static partial Regex Prose();

    [GeneratedRegex(@"\\+\n|,\n")]
    private static partial Regex Continuation();

    /// <summary>A variable that holds a command, or a short function that passes its arguments on to one.</summary>
    [GeneratedRegex(
        """
        \b(?<name>[A-Z_]+)\ *=\ *"?(?<command>[\w/${}]+(\ .*?)?)"?;?$
        | ^(?<name>\w+)\(\)\ \{\n([^}\n].*\n){0,3}?\s*"?(?<command>\S.*)\ "\$@"\n\}
        """,
        RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Alias();

    [GeneratedRegex(@"\$\{\w+\}|\$?\w+")]
    private static partial Regex Name();

    [GeneratedRegex(
        """
        (?<program>((?<![\w}"])/[a-z/]+/)?(?<![\w$-])(crm\w+|cibadmin|attrd_updater|stonith_admin))
        (?="?,?[\ \t]+"?[-$])(?=(?<rest>.*))
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Call();

    [GeneratedRegex(@"\$?\([^()]*\)|\$\{[^{}]*\}|\$(\w+|[@*])")]
    private static partial Regex Expansion();

    [GeneratedRegex("""\G"?[ \t,]+(?!\d>|#)((?:"[^" ][^"]*"|""|'[^']*'|[^\s,"'`|;&<>)}])+)""")]
    private static partial Regex Word();

    [GeneratedRegex("""(["'])(.*?)\1""")]
    private static partial Regex Quoted();
}
