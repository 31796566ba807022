using System.CommandLine;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf completion</c>: lets a shell complete commands, options, and the names of resources and nodes.
/// </summary>
internal static class CompletionCommand
{
    private const string Script = """
        # bash: source <(ocf completion)
        # zsh:  autoload -U bashcompinit; bashcompinit; source <(ocf completion)
        _ocf() {
            local IFS=$'\n'
            COMPREPLY=($("${COMP_WORDS[0]}" completion --of "${COMP_LINE:0:COMP_POINT}" 2> /dev/null))
        }
        complete -o default -F _ocf ocf
        """;

    /// <param name="buildTree">Builds the complete command tree.</param>
    public static Command Create(Terminal terminal, Func<Command> buildTree)
    {
        var typedLine = new Option<string?>("--of") { Description = "What has been typed until now", Hidden = true };
        var command =
            new Command("completion", "Print what a shell needs to complete commands: bash, zsh") { typedLine };
        command.SetAction(parsed =>
        {
            if (parsed.GetValue(typedLine) is not { } typed) terminal.Output.WriteLine(Script);
            else
                foreach (var word in GetCompletions(typed, buildTree()))
                    terminal.Output.WriteLine(word);
        });
        return command;
    }

    private static IEnumerable<string> GetCompletions(string typed, Command root)
    {
        // The first word is the path by which the program was called.
        var firstSpace = typed.IndexOf(' ');
        var arguments = firstSpace > 0 ? typed[firstSpace..] : "";
        var parsed = root.Parse("ocf" + arguments);
        if (parsed.CommandResult.Command is TestbedCommand && TestbedProgram.IsInstalled) throw new TestbedNeeded();
        return parsed.GetCompletions().Select(each => each.Label);
    }
}
