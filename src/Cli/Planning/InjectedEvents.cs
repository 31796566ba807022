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
    public IReadOnlyList<string> JoiningNodes { get; init; } = [];

    /// <summary>The nodes that leave cleanly.</summary>
    public IReadOnlyList<string> LeavingNodes { get; init; } = [];

    /// <summary>The nodes that are lost without leaving.</summary>
    public IReadOnlyList<string> FailedNodes { get; init; } = [];

    public IReadOnlyList<InjectedFailure> OperationResults { get; init; } = [];

    public IReadOnlyList<string> GrantedTickets { get; init; } = [];

    public IReadOnlyList<string> RevokedTickets { get; init; } = [];

    public IReadOnlyList<string> StandbyTickets { get; init; } = [];

    public IReadOnlyList<string> ActivatedTickets { get; init; } = [];

    /// <summary>Overrides whether the cluster has quorum; null for no override.</summary>
    public bool? HasQuorum { get; init; }

    /// <summary>Returns a copy with the node names spelled as in the cluster.</summary>
    public InjectedEvents NormalizeNodeNames(SchedulerInput input)
    {
        return this with
        {
            JoiningNodes = [.. JoiningNodes.Select(Normalize)],
            LeavingNodes = [.. LeavingNodes.Select(Normalize)],
            FailedNodes = [.. FailedNodes.Select(Normalize)],
            OperationResults = [.. OperationResults.Select(result => result with { Node = Normalize(result.Node) })],
        };

        string Normalize(string name) => NodeName.AsIn(input.Nodes.Select(node => node.Name), name);
    }

    /// <summary>
    /// Applies the events and returns the plan. The input is a CIB, which is Pacemaker's XML configuration and status.
    /// A CIB that Ocf exported is planned as Ocf's own manager would plan it, and any other CIB as Pacemaker would.
    /// </summary>
    public Schedule Plan(SchedulerInput input, Func<ClusterConfiguration> getConfiguration)
    {
        var modifiedInput = Apply(input);
        var wasExportedByOcf = ExportedSituation.HasAttributes(input);
        if (!wasExportedByOcf) return Scheduler.Plan(modifiedInput);

        // Ocf's manager must also see the events happen, so replay them on a forecast of the manager's state.
        var cluster = getConfiguration();
        var forecast = new Forecast(ExportedSituation.Read(cluster, modifiedInput));
        forecast.SimulateJoin(ToNodeSet(JoiningNodes));
        foreach (var result in OperationResults) result.Apply(forecast, cluster);
        forecast.SimulateLeave(ToNodeSet(LeavingNodes));
        forecast.SimulateLoss(ToNodeSet(FailedNodes));
        return forecast.Run(HasQuorum);

        NodeSet ToNodeSet(IEnumerable<string> names) =>
            names.Select(cluster.FindNode).OfType<NodeId>().Aggregate(NodeSet.Empty, (nodes, node) => nodes + node);
    }

    private SchedulerInput Apply(SchedulerInput input)
    {
        foreach (var node in JoiningNodes.Concat(LeavingNodes).Concat(FailedNodes))
            if (!input.Nodes.Any(known => known.Name == node))
                throw new CommandFailure(ExitCode.NoSuchObject, $"there is no node '{node}'");
        var modifiedInput = input with
        {
            HasQuorum = HasQuorum ?? input.HasQuorum,
            // Append to the existing records, and do not rebuild them from input.Nodes: that list may lack guests and
            // remote nodes, and the order of the records determines how clone instances are numbered.
            Status = [.. input.Status.Concat(CreateMissingRecords(input)).Select(ApplyNodeEvents)],
            Tickets = [.. TicketIds().Select(FindOrCreateTicket).Select(ApplyTicketEvents)],
        };
        return OperationResults.Aggregate(modifiedInput, (before, result) => result.Apply(before));

        IEnumerable<string> TicketIds() =>
            input.Tickets.Select(ticket => ticket.Id).Union(GrantedTickets).Union(RevokedTickets).Union(StandbyTickets)
                .Union(ActivatedTickets);

        TicketState FindOrCreateTicket(string id) => input.Tickets.FirstOrDefault(known => known.Id == id)
            ?? new TicketState(id, Granted: false, Standby: false);
    }

    private TicketState ApplyTicketEvents(TicketState ticket)
    {
        if (GrantedTickets.Contains(ticket.Id)) ticket = ticket with { Granted = true };
        if (RevokedTickets.Contains(ticket.Id)) ticket = ticket with { Granted = false };
        if (StandbyTickets.Contains(ticket.Id)) ticket = ticket with { Standby = true };
        return ActivatedTickets.Contains(ticket.Id) ? ticket with { Standby = false } : ticket;
    }

    /// <summary>Creates an offline status record for each configured node that has no record yet.</summary>
    private static IEnumerable<NodeRecord> CreateMissingRecords(SchedulerInput input) =>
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

    private NodeRecord ApplyNodeEvents(NodeRecord record)
    {
        if (JoiningNodes.Contains(record.Name))
            record = record with { InCluster = true, ProcessOnline = true, Join = "member", Expected = "member" };
        if (LeavingNodes.Contains(record.Name))
            record = record with { InCluster = false, ProcessOnline = false, Join = "down", Expected = "down" };
        // A lost node is offline although it is still expected to be a member, which makes it unclean.
        if (FailedNodes.Contains(record.Name))
            record = record with { InCluster = false, ProcessOnline = false, Join = "member", Expected = "member" };
        return record;
    }
}
