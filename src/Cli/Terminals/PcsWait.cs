using System.CommandLine;

namespace Ocf.Cli;

/// <summary>
/// The option <c>--wait[=SECONDS]</c> of <c>pcs</c>, for the commands that wait anyway. As an option of the parser it
/// would take the word after it for its value.
/// </summary>
internal static class PcsWait
{
    public static IReadOnlyList<string> Translate(Command tree, IReadOnlyList<string> args)
    {
        if (!args.Any(word => word.Split('=')[0] == "--wait")) return args;
        var options = tree.Parse(args).CommandResult.Command.Options.Select(option => option.Name).ToList();
        if (!options.Contains("--no-wait") || !options.Contains("--dry-run") || args.Contains("--no-wait")) return args;
        return
        [
            .. from word in args
               where word != "--wait"
               select word.Split('=', 2) is ["--wait", var seconds] ? $"--timeout={seconds}" : word,
        ];
    }
}
