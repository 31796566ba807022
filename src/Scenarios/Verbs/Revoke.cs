using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that revokes a ticket or puts it in standby, like <c>ocf ticket revoke</c> and <c>ocf ticket standby</c>.
/// </summary>
/// <param name="Of">The ticket and the nodes at which the command is given, held as the opposite verb.</param>
/// <param name="IsStandby">True to put the ticket in standby instead of revoking it.</param>
internal sealed record Revoke(Grant Of, bool IsStandby) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "revoke", VerbFamily.Operator,
        """
        description: >-
          An operator revokes a ticket. At the end of for it is granted again, unless the for of every grant is over.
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
            ChaosKind.OfCommand(
                "revoke", "An operator revokes a ticket for a while, or puts it in standby.", ChaosNeeds.Tickets,
                verb => verb is Revoke, draw => new Revoke(new Grant(draw.Ticket, Grant.Anywhere), draw.CoinFlip)),
        ],
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is Grant grant && grant.Ticket == Of.Ticket;

    internal override YamlNode Write(StepWriter steps) => Of.Describe(steps).AddFlag("standby", IsStandby).Mapping;

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [this with { Of = Of.Resolve(choose) }];

    internal override Action Do(IStage stage)
    {
        Of.Set(stage, IsStandby ? "standby" : null);
        return () =>
        {
            if (stage.Acts.Intents.Grants.Contains(Of.Ticket)) Of.Set(stage, AttributeName.Granted);
            else if (IsStandby) Of.Set(stage, state: null);
        };
    }

    private static Revoke? Read(VerbReading reading, YamlNode value)
    {
        if (reading.Mapping(value) is not { } given) return null;
        var isStandby = reading.Values.Flag(given.Get("standby"), "'standby'", otherwise: false);
        return Grant.Read(reading, given) is { } grant ? new Revoke(grant, isStandby) : null;
    }
}
