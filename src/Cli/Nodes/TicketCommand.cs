using System.CommandLine;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Cli;

/// <summary><c>ocf ticket</c>: which tickets this cluster holds, so that a resource runs at one site only.</summary>
internal static class TicketCommand
{
    private static readonly (string Word, string? State, string Description)[] Changes =
    [
        ("grant", AttributeName.Granted, "Let this cluster run the resources of a ticket"),
        ("standby", "standby", "Stop the resources of a ticket cleanly, before another site gets it"),
        ("revoke", null, "Take a ticket from this cluster; loss-policy decides what becomes of its resources"),
    ];

    public static Command Create(Terminal terminal)
    {
        var command = new Command("ticket", "Show, grant and revoke the tickets of this site");
        foreach (var (word, state, description) in Changes)
        {
            var name = new Argument<string>("TICKET") { Description = "As constraints of the cluster name it" };
            var dryRun = ChangeCommand.DryRunOption();
            var change = ClientCommand.Create(word, description, [name], async (parsed, cluster, stop) =>
            {
                var ticket = AttributeName.Ticket(parsed.GetValue(name) ?? "");
                if (!ticket.IsValid)
                    throw new CommandFailure(ExitCode.Usage, "the name of a ticket is not empty, and has no '/'");
                var socket = parsed.GetValue<string?>("--socket");
                // What is held although no constraint needs it any more can be taken back.
                if (state is not null || await cluster.State.GetAsync(ticket.Key, stop) is null)
                    await CheckAsync(ticket.Owner, new RunningCluster(socket, LocalNode.Patience, stop));
                if (parsed.GetValue(dryRun))
                {
                    var what = $"{word} {ticket.Owner}";
                    var preview = cluster.Preview.AttributeAsync(ticket, state, stop);
                    ChangeCommand.Foretell(what, await ChangeCommand.StepsOfAsync(what, preview), terminal);
                    return;
                }

                if (state is null) await cluster.State.RemoveAsync(ticket.Key, stop);
                else await cluster.State.SetAsync(ticket.Key, state, stop);
                terminal.Output.WriteLine($"{word} {ticket.Owner}: done");
            });
            change.Add(dryRun);
            command.Add(change);
        }

        const string list = "Show the tickets that this cluster holds";
        command.Add(ClientCommand.Create("list", list, [], async (_, cluster, stop) =>
        {
            foreach (var entry in await cluster.State.ListAsync(AttributeName.Prefix, stop))
                if (AttributeName.Of(entry.Key) is { } name && name == AttributeName.Ticket(name.Owner))
                    terminal.Output.WriteLine($"{name.Owner} {entry.Value}");
        }));
        return command;
    }

    /// <summary>To grant a misspelt ticket would do nothing, and nobody would notice.</summary>
    private static async Task CheckAsync(string ticket, RunningCluster cluster)
    {
        var file = ConfigurationApplier.Read((await cluster.ReadAsync()).File, "the running configuration").Cluster;
        string[] known = [.. file.Tickets.Select(each => each.Ticket).Distinct()];
        if (known.Contains(ticket)) return;
        var hint = known.Length == 0
            ? $"; to have one: ocf constraint add ticket RESOURCE needs {ticket}"
            : $"; those that are needed: {string.Join(", ", known)}";
        throw new CommandFailure(ExitCode.NoSuchObject, $"no resource needs the ticket '{ticket}'{hint}");
    }
}
