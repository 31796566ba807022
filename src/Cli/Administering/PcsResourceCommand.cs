using System.CommandLine;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// The commands of <c>pcs resource</c> that regroup and clone resources, and change their operations.
/// </summary>
internal static class PcsResourceCommand
{
    public static IEnumerable<Command> CreateCommands(Terminal terminal)
    {
        var position = new GroupPosition();
        var remove = Create(
            "group remove", "Take resources out of a group; they stay in the cluster", "GROUP",
            ("RESOURCE", "Members of the group (default: all)"), terminal);
        remove.Aliases.Add("delete");
        yield return new Command("group", "Put resources into a group, or take them out")
        {
            Create(
                "group add", "Make resources the last members of a group, which may be new", "GROUP",
                ("RESOURCE", "In the order in which they start"), terminal, position).With(position.Options),
            remove,
        };
        var options = ("NAME=VALUE", "Such as clone-max=2, interleave=true or notify=true");
        yield return Create("clone", "Run a resource or group on several nodes", "RESOURCE", options, terminal);
        yield return Create(
            "promotable", "Run a resource or group on several nodes, and promote one instance", "RESOURCE", options,
            terminal);
        var operation = ("WORD", "ACTION NAME=VALUE, such as: monitor interval=5s role=Promoted");
        var removeOperation = Create("op remove", "Remove an operation", "RESOURCE", operation, terminal);
        removeOperation.Aliases.Add("delete");
        yield return new Command("op", "Add or remove the monitors and other operations of a resource")
        {
            Create("op add", "Add an operation", "RESOURCE", operation, terminal), removeOperation,
        };
    }

    /// <summary>Creates a command that passes its words, in pcs syntax, to an edit of the cluster file.</summary>
    /// <param name="phrase">The words of the command in pcs, such as "group add". The last is the name here.</param>
    /// <param name="idArgumentName">The name of the first argument, which identifies a resource or group.</param>
    /// <param name="remainingArguments">The name and description of the remaining arguments.</param>
    private static Command Create(
        string phrase, string description, string idArgumentName, (string Name, string Description) remainingArguments,
        Terminal terminal,
        GroupPosition? position = null)
    {
        var id = new Argument<string>(idArgumentName) { Description = "Its id" };
        var words = new Argument<string[]>(remainingArguments.Name)
        {
            Description = remainingArguments.Description, Arity = ArgumentArity.ZeroOrMore,
        };
        id.CompleteResources();
        var verbs = phrase.Split(' ');
        var name = ""; // The id from the command line. Read sets it before 'finish' runs.
        Func<RunningCluster, Task>? finish = null;
        if (phrase == "promotable") finish = cluster => WarnIfNotPromotedAsync(cluster, name, terminal);
        return EditCommand.Create(verbs[^1], description, [id, words], terminal, Read, awaitFurtherSteps: finish);

        // Returns the edit, and the resource or group for which the command then waits; null for none.
        ValueTask<(FileEdit Edit, string? Subject)> Read(ParseResult parsed)
        {
            name = parsed.GetRequiredValue(id);
            FileEdit edit = new PcsResourceEdit(
                [.. verbs, name, .. parsed.GetValue(words) ?? [], .. position?.ToArguments(parsed) ?? []]);
            // "group remove" waits for nothing, because the group disappears with its last member.
            return new((edit, phrase == "group remove" ? null : name));
        }
    }

    /// <summary>
    /// Warns if no instance is promoted. That is not a failure, because an agent may set its promotion score later.
    /// </summary>
    private static async Task WarnIfNotPromotedAsync(RunningCluster cluster, string id, Terminal terminal)
    {
        await cluster.Client.Orders.SettleAsync(cluster.RemainingTime, cluster.Stop);
        var parts = (await cluster.StatusAsync()).Resources.Where(each => each.IsPartOf(id));
        if (!parts.SelectMany(each => each.Instances).Any(each => each.State == ResourceState.Promoted))
            terminal.Error.WriteLine($"warning: no instance of {id} is promoted yet; 'ocf why {id}' explains");
    }
}

/// <summary>The options that place resources among the members of a group.</summary>
internal sealed class GroupPosition
{
    public Option<string?>[] Options { get; } =
    [
        new("--before") { Description = "Start before this member of the group", HelpName = "RESOURCE" },
        new("--after") { Description = "Start after this member of the group", HelpName = "RESOURCE" },
    ];

    /// <summary>Returns the chosen option and its value as arguments for pcs, or nothing if neither is given.</summary>
    public string[] ToArguments(ParseResult parsed)
    {
        var words = new List<string>();
        foreach (var option in Options)
        {
            if (parsed.GetValue(option) is not { } id) continue;
            words.Add(option.Name);
            words.Add(id);
        }

        if (words.Count > 2) throw new CommandFailure(ExitCode.Usage, "give --before or --after, not both");
        return [.. words];
    }
}
