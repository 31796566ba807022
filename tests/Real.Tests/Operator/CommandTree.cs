using System.CommandLine;
using Ocf.Cli;

namespace Ocf.Tests.Operator;

/// <summary>The commands of the program by their words, such as "resource move".</summary>
internal static class CommandTree
{
    public static IReadOnlyDictionary<string, Command> All { get; } = CommandLine
        .BuildTree(new Terminal(TextWriter.Null, TextWriter.Null)).Subcommands
        .SelectMany(each => Below(each.Name, each))
        .ToDictionary();

    public static bool Takes(string command, string option) => All[command].Options.Any(each => each.Name == option);

    private static IEnumerable<(string, Command)> Below(string path, Command command)
    {
        var below = command.Subcommands.SelectMany(each => Below($"{path} {each.Name}", each));
        return command.Action is null && command.Subcommands.Count > 0 ? below : below.Append((path, command));
    }
}
