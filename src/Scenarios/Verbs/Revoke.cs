using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that revokes a ticket or puts it in standby, like <c>ocf ticket revoke</c> and <c>ocf ticket standby</c>.
/// </summary>
/// <param name="TicketGrant">
/// Names the ticket and the nodes at which the command is given. The <see cref="Grant"/> verb has the same keys, so it
/// is reused to hold them. It is never executed.
/// </param>
/// <param name="IsStandby">True to put the ticket in standby instead of revoking it.</param>
internal sealed record Revoke(Grant TicketGrant, bool IsStandby) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "revoke", VerbFamily.Operator,
        """
        description: >-
          An operator revokes a ticket. When the step's time (its key for) is over, the ticket is granted again,
          provided that a grant step for it is still in force.
        type: object
        required: [ticket]
        additionalProperties: false
        properties:
          ticket: {$ref: "#/definitions/id", description: The ticket.}
          node:
            $ref: "#/definitions/nodes"
            description: >-
              The node at which the operator tries once. Without it the operator retries at nodes with quorum.
          standby: {type: boolean, default: false, description: "Its resources stop, whatever loss-policy says."}
        examples:
          - {ticket: site-a}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "revoke", "An operator revokes a ticket for a while, or puts it in standby.", ChaosNeeds.Tickets,
                verb => verb is Revoke,
                draw => new Revoke(new Grant(draw.RandomTicket, Grant.AnyQuorateNode), draw.CoinFlip)),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is Grant grant && grant.Ticket == TicketGrant.Ticket;

    internal override YamlNode Write(StepWriter steps) =>
        TicketGrant.WriteKeys(steps).AddFlag("standby", IsStandby).Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { TicketGrant = TicketGrant.ResolveNodes(resolver) }];

    /// <summary>Revokes the ticket or puts it in standby. Returns the action that undoes this.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        // The state null means "revoked".
        TicketGrant.SetTicketState(host, IsStandby ? "standby" : null);
        return () =>
        {
            // Undo: grant the ticket again if a grant step is still in force. Otherwise the ticket ends up revoked.
            var isGrantInForce = host.Injector.OperatorIntent.PendingGrants.Contains(TicketGrant.Ticket);
            if (isGrantInForce) TicketGrant.SetTicketState(host, AttributeName.Granted);
            else if (IsStandby) TicketGrant.SetTicketState(host, state: null);
        };
    }

    private static Revoke? Read(VerbParseContext context, YamlNode value)
    {
        if (context.ReadMapping(value) is not { } mapping) return null;
        var isStandby = context.Values.Flag(mapping.Get("standby"), "'standby'", otherwise: false);
        return Grant.Read(context, mapping) is { } grant ? new Revoke(grant, isStandby) : null;
    }
}
