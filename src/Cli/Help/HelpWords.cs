using System.CommandLine;

namespace Ocf.Cli;

/// <summary>Accepts <c>help</c> and <c>version</c> as words, as well as the options of these names.</summary>
internal static class HelpWords
{
    private const string Help = "help";
    private const string Version = "version";

    /// <summary>
    /// Returns the command that <c>ocf help resource create</c> or <c>ocf resource help create</c> asks about, or null
    /// if the arguments do not ask for help. Where a command takes a name, "help" is that name.
    /// </summary>
    public static string[]? FindTopic(Command tree, IReadOnlyList<string> args)
    {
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
