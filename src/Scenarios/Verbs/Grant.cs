using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb with which an operator grants the cluster a ticket, for the duration of <see cref="Step.For"/>.
/// </summary>
public sealed record Grant(string Ticket, NodeSelector Nodes) : DirectVerb
{
    /// <summary>The selector for a step that names no node.</summary>
    internal static NodeSelector AnyQuorateNode { get; } = new(Choices: []);

    internal static VerbKind Definition { get; } = new(
        "grant", VerbFamily.Operator,
        """
        description: An operator grants the cluster a ticket, and revokes it when the step's 'for' time ends.
        type: object
        required: [ticket]
        additionalProperties: false
        properties:
          ticket: {$ref: "#/definitions/id", description: The ticket.}
          node:
            $ref: "#/definitions/nodes"
            description: >-
              The node at which the operator tries once. Without it the operator retries at nodes with quorum.
        examples:
          - {ticket: site-a, node: n1}
        """,
        (reading, value) => reading.ReadMapping(value) is { } mapping ? Read(reading, mapping) : null)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "grant", "An operator grants a ticket, and later revokes it.", ChaosNeeds.Tickets,
                verb => verb is Grant, draw => new Grant(draw.RandomTicket, AnyQuorateNode)),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is Revoke revoke && revoke.TicketGrant.Ticket == Ticket;

    private bool UsesAnyQuorateNode => ReferenceEquals(Nodes, AnyQuorateNode);

    internal override YamlNode Write(StepWriter steps) => WriteKeys(steps).Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) => [ResolveNodes(resolver)];

    /// <summary>Grants the ticket, and returns the action that revokes it when the step's time ends.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        // Despite its name, PendingGrants has one entry for each grant that is in force.
        host.Injector.OperatorIntent.PendingGrants.Add(Ticket);
        SetTicketState(host, AttributeName.Granted);
        return () =>
        {
            host.Injector.OperatorIntent.PendingGrants.Remove(Ticket);
            // A grant that names no node, as in a swarm, leaves the ticket granted while another step's grant lasts.
            var isStillGranted = UsesAnyQuorateNode && host.Injector.OperatorIntent.PendingGrants.Contains(Ticket);
            if (!isStillGranted) SetTicketState(host, state: null);
        };
    }

    internal MappingBuilder WriteKeys(StepWriter steps) =>
        new MappingBuilder().Add("ticket", Ticket).Add("node", UsesAnyQuorateNode ? null : steps.Nodes.Write(Nodes));

    internal Grant ResolveNodes(NodeSelectorResolver resolver) =>
        UsesAnyQuorateNode ? this : this with { Nodes = resolver.ResolveRunning(Nodes) };

    /// <summary>Grants the ticket, puts it in standby or revokes it.</summary>
    /// <param name="state"><c>AttributeName.Granted</c> grants, null revokes, and anything else is standby.</param>
    internal void SetTicketState(IScenarioHost stage, string? state)
    {
        var (command, text) = state switch
        {
            null => ($"ticket revoke {Ticket}", $"revokes the ticket {Ticket}"),
            AttributeName.Granted => ($"ticket grant {Ticket}", $"grants the ticket {Ticket}"),
            _ => ($"ticket standby {Ticket}", $"puts the ticket {Ticket} in standby"),
        };

        // An arbitrated ticket is leased from arbiters. Any other ticket is only an attribute of the cluster.
        if (stage.Cluster.FindArbitratedTicket(Ticket) is not null)
        {
            // An arbitrated ticket has no standby state. Revoking it stops its resources just as cleanly.
            var change = new ChangeTicket(Ticket, state == AttributeName.Granted, IsForced: false);
            var lease = new LeaseCommand(stage, command, change);
            stage.Report(Kind.Name, node: null, $"an operator {text}");
            if (UsesAnyQuorateNode) lease.Send(targetNode: null);
            else
                foreach (var node in stage.GetTargets(Nodes, command))
                    lease.Send(node);
            return;
        }

        var request = new AttributeRequest(
            stage, command, new SetAttribute(AttributeName.Ticket(Ticket), state, TimeSpan.Zero));
        if (UsesAnyQuorateNode)
        {
            stage.Report(Kind.Name, node: null, $"an operator {text}");
            request.SendUntilCommitted();
            return;
        }

        foreach (var node in stage.GetTargets(Nodes, command))
        {
            stage.Report(Kind.Name, node, text);
            request.SendOnce(node);
        }
    }

    /// <summary>
    /// Reads <c>ticket</c> and <c>node</c> and finishes the mapping, so other keys must be read first.
    /// </summary>
    internal static Grant? Read(VerbParseContext reading, MappingReader mapping)
    {
        var ticket = reading.Values.Scalar(mapping.Require("ticket"), "'ticket'")?.Value;
        var nodes = mapping.Get("node") is { } node ? reading.ReadNodes(node, "'node'") : AnyQuorateNode;
        mapping.Finish();
        return nodes is not null && ticket is not null ? new Grant(ticket, nodes) : null;
    }
}
