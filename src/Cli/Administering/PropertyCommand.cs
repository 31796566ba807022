using System.CommandLine;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary><c>ocf property</c>: lists and sets the cluster-wide options.</summary>
internal static class PropertyCommand
{
    public static Command Create(Terminal terminal)
    {
        var words = new Argument<string[]>("NAME=VALUE")
        {
            Description = "Such as no-quorum-policy=freeze; without a value it goes back to its default",
            Arity = ArgumentArity.OneOrMore,
        };
        return new Command("property", "See and change the options of the cluster")
        {
            ListCommand.Create("list", "List all options as they are in force, and what they mean", terminal, file =>
            {
                foreach (var (name, value, isSet, meaning) in ClusterList.PropertiesOf(file))
                    terminal.Output.WriteLine($"{name}={value}{(isSet ? "" : " (default)")}\n    {meaning}");
            }),
            EditCommand.Create("set", "Set options of the cluster", [words], terminal, parsed =>
                // The result is the edit, and the resource that it concerns: none for a cluster-wide option.
                new((new SetProperties(parsed.GetValue(words) ?? []), null))),
        };
    }
}
