using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>A dry run: it changes nothing, and is answered from what all members run now.</summary>
public abstract record PreviewRequest : HostedRequest
{
    /// <summary>How long the node waits for the reports of the other members.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(8);

    public override ClientAccess Needs => ClientAccess.Administer;

    private protected IManager Manager => Host.Stack.Of<IManager>();

    /// <summary>The parts of the answer, once the reports are complete or overdue.</summary>
    internal abstract IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster);
}

/// <summary>What would the cluster do after an operator's command? The fields are those of the command.</summary>
[Wire(7, 40), Since(3)]
public sealed partial record PreviewCommand(
    OperatorAction Action, [Max(MemberTold.MaxName)] string Node, [Max(WireBounds.Id)] string Subject) : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        var kind = OperatorActionKind.Of(Action);
        if ((Node == "" ? Host.Stack.Context.Self : cluster.FindNode(Node)) is not { } node)
            return Previewed.Refusal($"there is no node '{Node}'");
        return CommandSubjects.Takes(kind, Subject, cluster)
            ? Previewed.Of(Foresee()?.Select(step => PreviewStep.Of(step, cluster)))
            : Previewed.Refusal(CommandSubjects.WhyNotFound(kind, Subject, cluster));

        IReadOnlyList<PlannedAction>? Foresee() =>
            CommandSubjects.IndexOf(kind, Subject, cluster) is >= 0 and var subject
                ? Manager.Foresee(kind, node, subject)
                : (Manager as ResourceManager)?.Foresee(kind, node, Subject);
    }
}

/// <summary>What would the cluster do if another node were fenced, and the rest kept quorum?</summary>
[Wire(7, 41), Since(3)]
public sealed partial record PreviewLoss([Max(MemberTold.MaxName)] string Node) : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster) =>
        cluster.FindNode(Node) is { } lost && lost != Host.Stack.Context.Self
            ? Previewed.Of(Manager.ForeseeLoss(lost)?.Select(step => PreviewStep.Of(step, cluster)))
            : Previewed.Refusal($"there is no other node '{Node}'");
}

/// <summary>What would the cluster do if a node attribute or a ticket had another value?</summary>
/// <param name="Key">Its key in the replicated state.</param>
/// <param name="Value">Absent if the attribute is removed, or the ticket revoked.</param>
[Wire(7, 42), Since(3)]
public sealed partial record PreviewAttribute(
    [Max(WireBounds.Text)] string Key, [Max(StateLimits.Value)] string? Value) : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        if (AttributeName.Of(Key) is not { } name) return Previewed.Refusal($"'{Key}' is no key of an attribute");
        if (name == AttributeName.Ticket(name.Owner)) return OfTicket(name.Owner, cluster);
        if (cluster.FindNode(name.Owner) is null) return Previewed.Refusal("there is no such node");
        var present = Host.Stack.Of<IAttributes>().All;
        var supposed = present with { Changes = [.. present.Changes, new AttributeValue(name, Value)] };
        return Previewed.Of(Manager.Foresee(cluster, supposed, Host.Date, []) is { } change
            ? change.Before.Concat(change.After).Select(step => PreviewStep.Of(step, cluster))
            : null);
    }

    private Previewed[] OfTicket(string ticket, ClusterConfiguration cluster)
    {
        if (cluster.Tickets.All(each => each.Ticket != ticket))
            return Previewed.Refusal($"no constraint of the cluster names the ticket '{ticket}'");
        var next = Value is null
            ? null
            : new Scheduling.TicketState(ticket, Granted: true, Standby: Value != AttributeName.Granted);
        return Previewed.Of(Manager.Foresee(ticket, next) is var (fenced, steps)
            ? fenced.Select(node => new PreviewStep("fence", "", cluster.NameOf(node)))
                .Concat(steps.Select(step => PreviewStep.Of(step, cluster)))
            : null);
    }
}

/// <summary>The next steps that the cluster would take.</summary>
/// <param name="Outcome">Refused if the request names what does not exist; unknown if the node cannot plan.</param>
/// <param name="Why">A clause for people, unless the outcome is done.</param>
[Wire(7, 43), Since(3)]
public sealed partial record Previewed(
    OperatorOutcome Outcome,
    [Max(WireBounds.Text)] string Why,
    [Max(Previewed.MaxSteps)] IReadOnlyList<PreviewStep> Steps) : ClientAnswer
{
    public const string NotKnown = "not known without quorum, or while a member does not answer";

    private const int MaxSteps = 1000;

    internal override bool IsObservation => true;

    internal static Previewed[] Refusal(string why) => [new(OperatorOutcome.Refused, why, [])];

    internal static Previewed[] Of(IEnumerable<PreviewStep>? steps) => steps is null
        ? [new(OperatorOutcome.Unknown, NotKnown, [])]
        : [.. steps.Chunk(MaxSteps).DefaultIfEmpty([]).Select(some => new Previewed(OperatorOutcome.Done, "", some))];
}

/// <summary>One step of a preview.</summary>
/// <param name="Action">That of an agent, such as <c>start</c>; or <c>fence</c>, which has no resource.</param>
[Wire]
public sealed partial record PreviewStep(
    [Max(WireBounds.Id)] string Action, [Max(WireBounds.Id)] string Resource, [Max(MemberTold.MaxName)] string Node)
{
    public static PreviewStep Of(PlannedAction step, ClusterConfiguration cluster) =>
        new(step.Action.Word(), cluster.Resources[step.Resource].Id, cluster.NameOf(step.Node));

    public override string ToString() => Resource == "" ? $"{Action} {Node}" : $"{Action} {Resource} on {Node}";
}

/// <summary>The configuration and state of the cluster as a CIB of Pacemaker, for a client's own planning.</summary>
[Wire(7, 44), Since(3)]
public sealed partial record GetCib : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster) =>
        [new CibPart(default(Payload)) { Source = Manager.Description }];
}

/// <summary>The configuration alone as a CIB. The node answers at once, also without quorum.</summary>
[Wire(7, 61), Since(3)]
internal sealed partial record GetConfiguredCib : HostedRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>The next bytes of a CIB in UTF-8. It is empty without quorum, or while a member does not answer.</summary>
[Wire(7, 45), Since(3)]
public sealed partial record CibPart([Max(CibPart.MaxBytes)] Payload Xml) : ClientAnswer
{
    public const int MaxBytes = 256 << 10;

    /// <summary>Core knows no XML, so the client port replaces this answer by the parts of the text.</summary>
    public Scheduling.SchedulerInput? Source { get; init; }

    /// <summary>In the place of <see cref="Source"/>, for <see cref="GetConfiguredCib"/>.</summary>
    internal ClusterConfiguration? Configured { get; init; }

    internal override bool IsObservation => true;
}
