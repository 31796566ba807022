using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Cli;

/// <summary>
/// The hypothetical events that <c>ocf simulate</c> applies before it plans, such as nodes that join, leave or fail,
/// and tickets that are granted or revoked.
/// </summary>
internal sealed record InjectedEvents
{
    /// <summary>The nodes that come online.</summary>
    public IReadOnlyList<string> Up { get; init; } = [];

    /// <summary>The nodes that leave cleanly.</summary>
    public IReadOnlyList<string> Down { get; init; } = [];

    /// <summary>The nodes that are lost without leaving.</summary>
    public IReadOnlyList<string> Failed { get; init; } = [];

    public IReadOnlyList<InjectedFailure> Results { get; init; } = [];

    public IReadOnlyList<string> Granted { get; init; } = [];

    public IReadOnlyList<string> Revoked { get; init; } = [];

    public IReadOnlyList<string> Standby { get; init; } = [];

    public IReadOnlyList<string> Active { get; init; } = [];

    /// <summary>Overrides whether the cluster has quorum; null for no override.</summary>
    public bool? HasQuorum { get; init; }

    /// <summary>Returns a copy with the node names spelled as in the cluster.</summary>
    public InjectedEvents For(SchedulerInput input)
    {
        return this with
        {
            Up = [.. Up.Select(Spell)],
            Down = [.. Down.Select(Spell)],
            Failed = [.. Failed.Select(Spell)],
            Results = [.. Results.Select(result => result with { Node = Spell(result.Node) })],
        };

        string Spell(string name) => NodeName.AsIn(input.Nodes.Select(node => node.Name), name);
    }

    /// <summary>
    /// Applies the events and returns the plan. An Ocf cluster is planned as its own manager would, and a CIB as
    /// Pacemaker would.
    /// </summary>
    public Schedule Plan(SchedulerInput input, Func<ClusterConfiguration> configuration)
    {
        var supposed = Apply(input);
        if (!ExportedSituation.HasAttributes(input)) return Scheduler.Plan(supposed);
        var cluster = configuration();
        var forecast = new Forecast(ExportedSituation.Read(cluster, supposed));
        forecast.Join(Nodes(Up));
        foreach (var result in Results) result.Apply(forecast, cluster);
        forecast.Leave(Nodes(Down));
        forecast.Lose(Nodes(Failed));
        return forecast.Run(HasQuorum);

        NodeSet Nodes(IEnumerable<string> names) =>
            names.Select(cluster.FindNode).OfType<NodeId>().Aggregate(NodeSet.Empty, (nodes, node) => nodes + node);
    }

    private SchedulerInput Apply(SchedulerInput input)
    {
        foreach (var node in Up.Concat(Down).Concat(Failed))
            if (!input.Nodes.Any(known => known.Name == node))
                throw new CommandFailure(ExitCode.NoSuchObject, $"there is no node '{node}'");
        var supposed = input with
        {
            HasQuorum = HasQuorum ?? input.HasQuorum,
            // Guests and remote nodes may be missing from the node list. Keep the order of the records, which
            // determines the numbers of instances.
            Status = [.. input.Status.Concat(Unrecorded(input)).Select(Record)],
            Tickets = [.. TicketIds().Select(FindOrCreateTicket).Select(Ticket)],
        };
        return Results.Aggregate(supposed, (before, result) => result.Apply(before));

        IEnumerable<string> TicketIds() =>
            input.Tickets.Select(ticket => ticket.Id).Union(Granted).Union(Revoked).Union(Standby).Union(Active);

        TicketState FindOrCreateTicket(string id) => input.Tickets.FirstOrDefault(known => known.Id == id)
            ?? new TicketState(id, Granted: false, Standby: false);
    }

    private TicketState Ticket(TicketState ticket)
    {
        if (Granted.Contains(ticket.Id)) ticket = ticket with { Granted = true };
        if (Revoked.Contains(ticket.Id)) ticket = ticket with { Granted = false };
        if (Standby.Contains(ticket.Id)) ticket = ticket with { Standby = true };
        return Active.Contains(ticket.Id) ? ticket with { Standby = false } : ticket;
    }

    /// <summary>Creates an offline status record for each configured node that has no record yet.</summary>
    private static IEnumerable<NodeRecord> Unrecorded(SchedulerInput input) =>
        from node in input.Nodes
        where !input.Status.Any(known => known.Id == node.Id || known.Name == node.Name)
        select new NodeRecord(
            node.Id,
            node.Name,
            InCluster: null,
            ProcessOnline: false,
            Join: "down",
            Expected: "",
            IsRemote: false,
            Fenced: false,
            UnderMaintenance: false,
            Attributes: [],
            Resources: []);

    private NodeRecord Record(NodeRecord record)
    {
        if (Up.Contains(record.Name))
            record = record with { InCluster = true, ProcessOnline = true, Join = "member", Expected = "member" };
        if (Down.Contains(record.Name))
            record = record with { InCluster = false, ProcessOnline = false, Join = "down", Expected = "down" };
        // A lost node is offline although it is still expected to be a member, which makes it unclean.
        if (Failed.Contains(record.Name))
            record = record with { InCluster = false, ProcessOnline = false, Join = "member", Expected = "member" };
        return record;
    }
}
