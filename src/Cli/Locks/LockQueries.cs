using System.CommandLine;
using Ocf.Client;
using Ocf.Locks;

namespace Ocf.Cli;

/// <summary>The commands of <c>ocf lock</c> that change nothing.</summary>
internal static class LockQueries
{
    public static Command CreateListCommand(Terminal terminal) => Create(
        terminal, "list", "Print all held and requested locks", arguments: [],
        async (_, find) => (await find(new LockFilter())).Entries.Select(LockText.FormatLine));

    public static Command CreateExplainCommand(Terminal terminal)
    {
        var name = LockArguments.NameArgument("Its name, without its parents");
        return Create(
            terminal, "explain", "Show who holds a lock, who waits for it, and why", [name], async (parsed, find) =>
            {
                var lockName = parsed.GetRequiredValue(name);
                return LockText.Explain(lockName, await find(new LockFilter(Name: lockName)));
            });
    }

    public static Command CreateDeadlocksCommand(Terminal terminal) => Create(
        terminal, "deadlocks", "Show current deadlocks, and those that the cluster has broken", arguments: [],
        async (_, find) =>
        {
            // List twice, because only requests that appear in both listings count.
            var earlier = await find(new LockFilter(LockSelection.Contended));
            var later = await find(new LockFilter(LockSelection.Contended));
            var victims = await find(new LockFilter(LockSelection.Victims));
            return DeadlockText.Explain(earlier, later, victims);
        });

    public static Command CreateSpacesCommand(Terminal terminal) => Create(
        terminal,
        "spaces",
        "Print the lockspaces, and the clients that have them open",
        arguments: [],
        async (_, find) =>
            from entry in (await find(new LockFilter(LockSelection.Spaces))).Entries
            select $"{entry.Space}: {LockText.NameOf(entry)} {DescribeSpaceUse(entry)}");

    private static string DescribeSpaceUse(LockEntry entry)
    {
        if (entry.IsOrphan) return "has left orphans";
        return entry.Mode is null ? "waits to open it" : "has it open";
    }

    /// <summary>
    /// Creates a query command with the option <c>--space</c>. <paramref name="describe"/> receives a function that
    /// finds locks in that lockspace, and returns the lines to print.
    /// </summary>
    private static Command Create(
        Terminal terminal, string name, string description, Argument[] arguments,
        Func<ParseResult, Func<LockFilter, Task<LockList>>, Task<IEnumerable<string>>> describe)
    {
        var space = LockArguments.SpaceOption("Only this lockspace");
        var command = ClientCommand.Create(name, description, arguments, async (parsed, cluster, stop) =>
        {
            var lines = await describe(
                parsed, filter => cluster.Locks.FindAsync(filter with { Space = parsed.GetValue(space) }, stop));
            foreach (var line in lines) terminal.Output.WriteLine(line);
        });
        command.Add(space);
        return command;
    }
}
