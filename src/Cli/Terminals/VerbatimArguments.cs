using System.CommandLine;

namespace Ocf.Cli;

/// <summary>
/// A command-line argument that holds another program's name and arguments. The words are passed on unchanged, even if
/// they are empty or look like options.
/// </summary>
internal sealed class VerbatimArguments(string name) : Argument<string[]>(name)
{
    /// <summary>
    /// Inserts <c>--</c> before the program's name, because the parser would otherwise pick up options after it.
    /// </summary>
    public static IReadOnlyList<string> InsertOptionTerminator(Command command, IReadOnlyList<string> args)
    {
        for (var index = 0; index < args.Count && args[index] != "--"; index++)
        {
            var word = args[index];
            if (command.Subcommands.FirstOrDefault(each => each.Name == word) is { } subcommand)
            {
                command = subcommand;
            }
            else if (command.Options.Any(each => IsOptionWithValue(each, word)))
            {
                index++; // Skip the option's value.
            }
            else if (!word.StartsWith('-') || IsMistakenForHelp(word))
            {
                // This is the first positional word, which is the program's name if the command runs a program.
                if (command.Arguments is not [.., VerbatimArguments]) return args;
                return [.. args.Take(index), "--", .. args.Skip(index)];
            }
        }

        return args;
    }

    /// <summary>
    /// Returns whether the parser would unbundle a word such as <c>-hosts</c>, print help and succeed. Such a word is
    /// treated as the program's name instead, so that it is refused.
    /// </summary>
    private static bool IsMistakenForHelp(string word) => word is ['-', 'h', _, ..] and not "-help";

    private static bool IsOptionWithValue(Option option, string word) =>
        (option.Name == word || option.Aliases.Contains(word)) && option.ValueType != typeof(bool);
}
