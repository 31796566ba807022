using System.CommandLine;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf ticket</c>: lists, grants and revokes this cluster's tickets, which let a resource run at only one site.
/// </summary>
/// <remarks>
/// A ticket is either arbitrated or manual. Arbiters lease an arbitrated ticket to one site, so commands for it are
/// sent to them. A manual ticket is only an attribute in this cluster's replicated state, which commands set or remove.
/// </remarks>
internal static class TicketCommand
{
    /// <summary>The subcommands that change a ticket, and the state that each sets. Null removes the state.</summary>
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
            command.Add(CreateChangeCommand(word, state, description, terminal));
        const string listDescription = "Show the arbitrated tickets, and the manual ones that this cluster holds";
        command.Add(ClientCommand.Create("list", listDescription, arguments: [], async (_, cluster, stop) =>
        {
            var arbitrated = await cluster.Tickets.ListAsync(stop);
            foreach (var each in arbitrated) terminal.Output.WriteLine($"{each.Ticket} {each.State} ({each.Detail})");
            if (arbitrated.Count > 0 && !(await cluster.GetMembershipAsync(stop)).IsQuorate)
            {
                terminal.Error.WriteLine("warning: this node has no quorum, so manual tickets are not shown");
                return;
            }

            // A manual ticket is stored as an attribute, with the ticket's name as its owner.
            foreach (var entry in await cluster.State.ListAsync(AttributeName.Prefix, stop))
            {
                if (AttributeName.Of(entry.Key) is not { } name) continue;
                var isTicketState = name == AttributeName.Ticket(name.Owner);
                if (isTicketState && arbitrated.All(each => each.Ticket != name.Owner))
                    terminal.Output.WriteLine($"{name.Owner} {entry.Value}");
            }
        }));
        return command;
    }

    /// <summary>
    /// Creates the subcommand for one row of <see cref="Changes"/>. It represents the ticket by the attribute that
    /// would store its state, whose <c>Owner</c> is the ticket's name.
    /// </summary>
    private static Command CreateChangeCommand(string word, string? state, string description, Terminal terminal)
    {
        var name = new Argument<string>("TICKET") { Description = "As constraints of the cluster name it" };
        var dryRun = ChangeCommand.DryRunOption();
        var isGrant = state == AttributeName.Granted;
        var isRevoke = state is null;
        var noWait = new Option<bool>("--no-wait") { Description = "End when the arbiters have stored the command" };
        var force = new Option<bool>("--force") { Description = "Do not check other sites before the first grant" };
        Option[] options = [dryRun];
        if (isGrant) options = [dryRun, noWait, force];
        else if (isRevoke) options = [dryRun, noWait];
        return ClientCommand.Create(word, description, [name], async (parsed, cluster, stop) =>
        {
            var ticketAttribute = AttributeName.Ticket(parsed.GetValue(name) ?? "");
            var tickets = cluster.Tickets;
            if (!ticketAttribute.IsValid)
                throw new CommandFailure(ExitCode.Usage, "the name of a ticket is not empty, and has no '/'");
            var label = $"{word} {ticketAttribute.Owner}";
            var socket = parsed.GetValue<string?>("--socket");
            var isArbitrated = (await tickets.ListAsync(stop)).Any(each => each.Ticket == ticketAttribute.Owner);
            await RequireValidChangeAsync(cluster, ticketAttribute, state, isArbitrated, socket, stop);
            if (parsed.GetValue(dryRun))
            {
                var previews = new DryRunRunner(label, socket, terminal, stop);
                DryRunRunner.Print(
                    label, await previews.GetAsync(new PreviewAttribute(ticketAttribute.Key, state)), terminal);
                return;
            }

            // Make the change: through the arbiters, or else directly in the replicated state.
            if (isArbitrated)
                await tickets.ChangeAsync(new(ticketAttribute.Owner, isGrant, parsed.GetValue(force)), stop);
            else if (state is null) await cluster.State.RemoveAsync(ticketAttribute.Key, stop);
            else await cluster.State.SetAsync(ticketAttribute.Key, state, stop);

            // The arbiters have only stored the command. Unless --no-wait is given, wait until it has taken effect.
            var isOnlyAccepted = isArbitrated && parsed.GetValue(noWait);
            if (isArbitrated && !isOnlyAccepted)
                await AwaitStateAsync(
                    tickets, ticketAttribute.Owner, isGrant ? TicketStatus.Granted : TicketStatus.Revoked, stop);
            terminal.Output.WriteLine($"{label}: {(isOnlyAccepted ? "accepted" : "done")}");
        }, ConfirmAsync).With(options);

        // Only a revocation needs a check for harmful consequences.
        async Task ConfirmAsync(ParseResult parsed, CancellationToken stop)
        {
            var ticketAttribute = AttributeName.Ticket(parsed.GetValue(name) ?? "");
            if (parsed.GetValue(dryRun) || !isRevoke || !ticketAttribute.IsValid) return;
            await new DryRunRunner(
                $"{word} {ticketAttribute.Owner}", parsed.GetValue<string?>("--socket"), terminal, stop)
                .ConfirmIfHarmfulAsync(new PreviewAttribute(ticketAttribute.Key, state));
        }
    }

    /// <summary>Refuses a standby for an arbitrated ticket, and a manual ticket that no constraint names.</summary>
    private static async Task RequireValidChangeAsync(
        Cluster cluster, AttributeName ticketAttribute, string? state, bool isArbitrated, string? socket,
        CancellationToken stop)
    {
        var isRevoke = state is null;
        var isStandby = state != AttributeName.Granted && !isRevoke;
        if (isArbitrated && isStandby)
            throw new CommandFailure(
                ExitCode.Usage,
                "an arbitrated ticket has no standby; 'ocf ticket revoke' stops its resources cleanly");

        // Check a manual ticket's name, but allow revoking a held ticket that no constraint needs any more.
        var revokesHeldManualTicket =
            !isArbitrated && isRevoke && await cluster.State.GetAsync(ticketAttribute.Key, stop) is not null;
        if (!isArbitrated && !revokesHeldManualTicket)
            await RequireTicketIsUsedAsync(ticketAttribute.Owner, new RunningCluster(socket, LocalNode.Timeout, stop));
    }

    /// <summary>Polls an arbitrated ticket until it has this state, or until the command times out.</summary>
    private static async Task AwaitStateAsync(ClusterTickets tickets, string id, string state, CancellationToken stop)
    {
        var detail = "see 'ocf ticket list'";
        try
        {
            while (true)
            {
                var status = (await tickets.ListAsync(stop)).FirstOrDefault(each => each.Ticket == id);
                if (status?.State == state) return;
                detail = status?.Detail ?? throw new OutcomeUnknownException("the ticket has been removed");
                await Task.Delay(TimeSpan.FromMilliseconds(200), stop);
            }
        }
        catch (OperationCanceledException)
        {
            throw new CommandFailure(
                ExitCode.Timeout, $"the command stays in force, but {id} is not {state} yet: {detail}");
        }
    }

    /// <summary>
    /// Fails if no constraint needs the ticket, because granting a misspelt ticket would silently do nothing.
    /// </summary>
    private static async Task RequireTicketIsUsedAsync(string ticket, RunningCluster cluster)
    {
        var file = ConfigurationApplier.ParseClusterFile(
            (await cluster.ReadAsync()).File, "the running configuration").Cluster;
        string[] usedTickets = [.. file.Tickets.Select(each => each.Ticket).Distinct()];
        if (usedTickets.Contains(ticket)) return;
        var hint = usedTickets.Length == 0
            ? $"; to have one: ocf constraint add ticket RESOURCE needs {ticket}"
            : $"; those that are needed: {string.Join(", ", usedTickets)}";
        throw new CommandFailure(ExitCode.NoSuchObject, $"no resource needs the ticket '{ticket}'{hint}");
    }
}
