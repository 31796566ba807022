using System.CommandLine;

namespace Ocf.Cli;

/// <summary>Lets users type <c>ocf help</c> and <c>ocf version</c> for <c>--help</c> and <c>--version</c>.</summary>
internal static class HelpWords
{
    private const string Help = "help";
    private const string Version = "version";

    /// <summary>
    /// Returns the words of the command for which help is requested, or null if the arguments do not ask for help. Both
    /// <c>ocf help resource create</c> and <c>ocf resource help create</c> yield <c>resource create</c>. After a
    /// command that takes arguments, "help" is an ordinary argument, such as the name of a resource.
    /// </summary>
    public static string[]? FindTopic(Command tree, IReadOnlyList<string> args)
    {
        // "help" and "version" are not commands of the tree, so asking about them shows the top-level help.
        if (args is [Help, Help or Version]) return [];
        var command = tree;
        foreach (var (index, word) in args.Index())
        {
            if (word == Help && command is { Subcommands.Count: > 0, Arguments.Count: 0 })
                return [.. args.Take(index), .. args.Skip(index + 1)];
            command = command.Subcommands.FirstOrDefault(each => each.Name == word);
            if (command is null) break;
        }

        return null;
    }

    public static IReadOnlyList<string> TranslateVersion(IReadOnlyList<string> args) =>
        args is [Version, ..] ? ["--version", .. args.Skip(1)] : args;
}
