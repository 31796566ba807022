using System.CommandLine;

namespace Ocf.Cli;

/// <summary>The text of <c>ocf --help</c>, which lists the commands by task, with the daily ones first.</summary>
internal static class CommandOverview
{
    private static readonly Section[] Sections =
    [
        new(
            "Operate a cluster",
            ["status", "why", "resource", "node", "constraint", "property", "fence", "config", "database", "ticket"]),
        new("Set up and maintain a cluster", ["cluster", "quorum", "arbiter", "agent", "monitor", "alert", "report"]),
        new("Check a configuration, or move from Pacemaker", ["doctor", "simulate", "rehearse", "import", "export"]),
        new(
            "Coordinate scripts and applications",
            [
                "query", "wait", "lock", "semaphore", "election", "barrier", "state", "group", "event", "queue", "vote",
                "transaction", "mpi",
            ],
            PrintsProse: false),
        new("Test with scenarios", ["demo", "sim", "real", "history"], PrintsProse: false),
        new("Set up your shell", ["completion"], PrintsProse: false),
    ];

    /// <summary>Whether the output of a command is for people to read, rather than values and traces.</summary>
    public static bool PrintsProse(string command) =>
        Sections.Any(section => section.PrintsProse && section.Commands.Contains(command));

    /// <param name="root">The complete command tree.</param>
    public static void Write(Command root, TextWriter output)
    {
        output.WriteLine(root.Description);
        output.WriteLine("\nUsage:");
        output.WriteLine("  ocf COMMAND [options]");
        output.WriteLine("  ocf help [COMMAND...]");
        output.WriteLine("  ocf version");
        foreach (var section in Sections)
        {
            output.WriteLine($"\n{section.Title}:");
            foreach (var name in section.Commands)
                output.WriteLine($"  {name,-11}  {root.Subcommands.First(each => each.Name == name).Description}");
        }

        output.WriteLine("\nOptions:");
        foreach (var option in root.Options)
        {
            var aliases = option.Aliases.Where(alias => alias[0] == '-').Order(StringComparer.Ordinal);
            output.WriteLine($"  {string.Join(", ", aliases.Append(option.Name)),-14}  {option.Description}");
        }
    }

    private sealed record Section(string Title, string[] Commands, bool PrintsProse = true);
}
