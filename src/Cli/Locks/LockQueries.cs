using System.CommandLine;
using Ocf.Client;
using Ocf.Locks;

namespace Ocf.Cli;

/// <summary>The commands of <c>ocf lock</c> that change nothing.</summary>
internal static class LockQueries
{
    public static Command List(Terminal terminal) => Create(
        terminal, "list", "Print all held and requested locks", arguments: [],
        async (_, find) => (await find(new LockFilter())).Entries.Select(LockText.Line));

    public static Command Explain(Terminal terminal)
    {
        var name = LockArguments.Name("Its name, without its parents");
        return Create(
            terminal, "explain", "Show who holds a lock, who waits for it, and why", [name], async (parsed, find) =>
            {
                var wanted = parsed.GetRequiredValue(name);
                return LockText.Explain(wanted, await find(new LockFilter(Name: wanted)));
            });
    }

    public static Command Deadlocks(Terminal terminal) => Create(
        terminal, "deadlocks", "Show current deadlocks, and those that the cluster has broken", arguments: [],
        async (_, find) => DeadlockText.Explain(
            await find(new LockFilter(LockSelection.Contended)), await find(new LockFilter(LockSelection.Contended)),
            await find(new LockFilter(LockSelection.Victims))));

    public static Command Spaces(Terminal terminal) => Create(
        terminal,
        "spaces",
        "Print the lockspaces, and the clients that have them open",
        arguments: [],
        async (_, find) =>
            from entry in (await find(new LockFilter(LockSelection.Spaces))).Entries
            let state = entry.IsOrphan ? "has left orphans" : entry.Mode is null ? "waits to open it" : "has it open"
            select $"{entry.Space}: {LockText.NameOf(entry)} {state}");

    private static Command Create(
        Terminal terminal, string name, string description, Argument[] arguments,
        Func<ParseResult, Func<LockFilter, Task<LockList>>, Task<IEnumerable<string>>> describe)
    {
        var space = LockArguments.Space("Only this lockspace");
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
