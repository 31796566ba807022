using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>A request for a dry run. It changes nothing, and is answered from what all members run now.</summary>
public abstract record PreviewRequest : HostedRequest
{
    /// <summary>How long the node waits for the reports of the other members.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(8);

    public override ClientAccess Needs => ClientAccess.Administer;

    private protected IManager Manager => Host.Stack.Of<IManager>();

    /// <summary>Builds the parts of the answer. Called once the members' reports are complete or overdue.</summary>
    internal abstract IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster);

    /// <summary>
    /// The current input of the planner. Null if this node cannot plan, or if the manager comes from a plug-in, which
    /// provides only steps.
    /// </summary>
    private protected Situation? Now => (Manager as IPlanningManager)?.Overview.Now;

    /// <summary>Builds the answer from the steps of a dry run, and from their consequences for clients.</summary>
    private protected Previewed[] Describe(DryRun run, bool isSoAlready) =>
        Previewed.Of(run.Steps, Consequences.Of(run, HeldOn), isSoAlready);

    /// <summary>
    /// Builds the answer for a change from one configuration to the next: the steps before the change, and then those
    /// after it. A null change means that this node cannot plan.
    /// </summary>
    private protected Previewed[] Describe(
        ForeseenChange? change, ClusterConfiguration present, ClusterConfiguration next, bool isSoAlready = false) =>
        Previewed.Of(
            change?.Before.Select(step => PreviewStep.Of(step, present))
                .Concat(change.Run?.Steps ?? change.After.Select(step => PreviewStep.Of(step, next))),
            (change?.Run is { } run ? Consequences.Of(run, HeldOn) : [])
                .Concat(Consequences.OfArming(present, next)),
            isSoAlready);

    /// <summary>
    /// Describes what the clients on these nodes hold. Every node knows all holders and process groups, but only its
    /// own locks.
    /// </summary>
    private protected IEnumerable<string> HeldOn(NodeSet nodes)
    {
        var stack = Host.Stack;
        var gauge = LockManager.LocksGauge;
        var heldEntries = stack.Components.OfType<ReplicatedState>().SelectMany(state => state.HeldOn(nodes));
        var joinedGroups =
            from messaging in stack.Components.OfType<GroupMessaging>()
            from name in messaging.Table.Names
            where messaging.Table.MembersOf(name).Keys.Any(each => nodes.Contains(each.Node))
            select $"group {name}";
        var held = heldEntries.Concat(joinedGroups);
        if (nodes.Contains(stack.Context.Self) && gauge.In(stack.StatusOf(gauge.Component)) is > 0 and var locks)
            return held.Prepend(locks == 1 ? "1 lock" : $"{locks} locks");
        return held;
    }
}

/// <summary>Asks what <see cref="StopCluster"/> would do. Like that command, it needs no quorum.</summary>
[Wire(7, 14), Since(FeatureLevel.Findings)]
internal sealed partial record PreviewStop : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        if (Manager is not IPlanningManager { View.Current: not null, Overview: { IsWhole: true } snapshot })
            return Previewed.Of(steps: null);
        var run = DryRun.OfClusterStop(snapshot.Now ?? snapshot.Known);
        var steps = (run.Stuck.Any() ? [] : run.Steps).Concat(run.LeftRunning);
        return Previewed.Of(steps, Consequences.OfClusterStop(run), isSoAlready: false);
    }
}

/// <summary>Asks what the cluster would do after an operator's command. The fields are those of the command.</summary>
[Wire(7, 40), Since(3)]
public sealed partial record PreviewCommand(
    OperatorAction Action, [Max(MemberTold.MaxName)] string Node, [Max(WireBounds.Id)] string Subject) : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        var kind = OperatorActionKind.Of(Action);
        if ((Node == "" ? Host.Stack.Context.Self : cluster.FindNode(Node)) is not { } node)
            return Previewed.Refusal($"there is no node '{Node}'");
        var subjects = ResolveSubjects(kind, cluster);
        if (subjects is []) return Previewed.Refusal(CommandSubjects.WhyNotFound(kind, Subject, cluster));
        if (kind.IsSwitchover) return Now is { } known ? OfSwitchover(known, node) : Previewed.Of(steps: null);
        if (Now is not { } now)
        {
            // A manager from a plug-in may still provide the steps, though not their consequences.
            if (CommandSubjects.IndexOf(kind, Subject, cluster) is >= 0 and var subject)
                return Previewed.Of(
                    Manager.Foresee(kind, node, subject)?.Select(step => PreviewStep.Of(step, cluster)));
            return Previewed.Of(steps: null);
        }

        var run = DryRun.OfCommand(now, Manager.Decisions, Action, node, subjects);
        var parts = Describe(run, subjects.All(each => ChangesNothing(now, node, each)));
        return [parts[0] with { Objection = ObjectionTo(now, node, subjects[0]) ?? "" }, .. parts[1..]];
    }

    /// <summary>
    /// Returns the ids to which the command applies: the subject itself, or else its instances. The result is empty if
    /// the command accepts neither.
    /// </summary>
    private string[] ResolveSubjects(OperatorActionKind kind, ClusterConfiguration cluster)
    {
        if (CommandSubjects.Accepts(kind, Subject, cluster)) return [Subject];
        if (Action == OperatorAction.Move || kind.IsSwitchover) return [];
        return [.. CommandSubjects.InstancesOf(kind, Subject, cluster)];
    }

    private Previewed[] OfSwitchover(Situation now, NodeId named)
    {
        var check = new SwitchoverCheck(now, Manager.Decisions, Action, Subject);
        var node = Node == "" && Action == OperatorAction.Switchover ? check.Choose() : named;
        var why = (Manager as IPlanningManager)?.View.Current?.Level < FeatureLevel.Switchovers
            ? OperatorCommands.TooNew
            : check.WhyRefused(node);
        if (why is not null) return [new Previewed(OperatorOutcome.Done, Why: "", Steps: []) { Objection = why }];
        var run = check.Foresee(node);
        return Previewed.Of(
            run.Steps, Consequences.Of(run, HeldOn).Concat(check.LossOf(node)).Concat(check.SlotsLostTo(node)),
            check.IsAlreadyPrimary(node));
    }

    /// <summary>Returns why the command would be refused unless it is forced; null if it would be accepted.</summary>
    private string? ObjectionTo(Situation now, NodeId node, string subject) => Action switch
    {
        OperatorAction.Move when (Manager as IPlanningManager)?.View.Current?.Level >= FeatureLevel.CheckedMoves =>
            MoveCheck.WhyRefused(
                now, Manager.Decisions, new OperatorRequest(View: default, Id: 0, Action, node, subject)),
        OperatorAction.Restart when now.Configuration.Properties.MaintenanceMode
            || !now.IsManaged[now.Configuration.FindGroupWith(subject)] => OperatorCommands.Unmanaged,
        OperatorAction.Leave when !(now.Members | now.KnownOff | now.Away).Contains(node) =>
            "that node is no member of this node's view",
        _ => null,
    };

    private bool ChangesNothing(Situation now, NodeId node, string subject)
    {
        var kind = OperatorActionKind.Of(Action);
        var before = Manager.Decisions;
        // An action without a Change function leaves the operators' decisions as they are.
        if (kind.Change is null) return Action == OperatorAction.Leave && !now.Members.Contains(node);
        var after = before.After(before.Epoch, Action, node, subject);
        return (after.Pruned(now.Configuration) ?? after).DecidesAs(before, subject);
    }
}

/// <summary>Asks what the cluster would do if another node were fenced, or confirmed to be off.</summary>
[Wire(7, 41), Since(3)]
public sealed partial record PreviewLoss([Max(MemberTold.MaxName)] string Node) : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        if (cluster.FindNode(Node) is not { } lost || lost == Host.Stack.Context.Self)
            return Previewed.Refusal($"there is no other node '{Node}'");
        if (Now is { } now) return Describe(DryRun.OfFencing(now, lost), isSoAlready: now.KnownOff.Contains(lost));
        return Previewed.Of(Manager.ForeseeLoss(lost)?.Select(step => PreviewStep.Of(step, cluster)));
    }
}

/// <summary>Asks what the cluster would do if a node attribute or a ticket had another value.</summary>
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
        return Describe(
            Manager.Foresee(cluster, supposed, Host.Date, toStop: []), cluster, cluster, ChangesNothing(name));
    }

    private bool ChangesNothing(AttributeName name) => Value == Host.Stack.Of<IAttributes>().All.Changes
        .Where(each => each.Name == name).Select(each => each.Value).LastOrDefault();

    private Previewed[] OfTicket(string ticket, ClusterConfiguration cluster)
    {
        var isSoAlready = ChangesNothing(AttributeName.Ticket(ticket));
        var isArbitrated = cluster.FindArbitrated(ticket) is not null;
        // A stored ticket may still be revoked when no constraint names it.
        var needsConstraint = !isArbitrated && (isSoAlready || Value is not null);
        if (needsConstraint && cluster.Tickets.All(each => each.Ticket != ticket))
            return Previewed.Refusal($"no constraint of the cluster names the ticket '{ticket}'");
        var next = Value is null
            ? null
            : new Scheduling.TicketState(ticket, Granted: true, Standby: Value != AttributeName.Granted);
        var parts = PreviewLocally(ticket, next, cluster, isSoAlready);
        if (!isArbitrated) return parts;
        var known = Host.Stack.Components.OfType<ITicketStates>().SelectMany(each => each.Tickets)
            .FirstOrDefault(each => each.Ticket == ticket, new TicketStatus(ticket, State: "", Holder: "", Detail: ""));
        parts[0] = Consequences.AtOtherSites(parts[0], known, next is not null, cluster.Name);
        return parts;
    }

    /// <summary>Previews what the new state of a ticket does at this site. A null state means revoked.</summary>
    private Previewed[] PreviewLocally(
        string ticket, Scheduling.TicketState? next, ClusterConfiguration cluster, bool changesNothing)
    {
        if (Now is { } now)
        {
            var run = DryRun.OfTicket(now, ticket, next);

            // Outages are not listed, because stopping the ticket's resources is the purpose of the command.
            return Previewed.Of(
                run.Steps,
                Consequences.Of(run, HeldOn).Where(each => each.Kind is not (Consequence.Outage or Consequence.Site)),
                changesNothing);
        }

        if (Manager.Foresee(ticket, next) is not var (fenced, steps)) return Previewed.Of(steps: null);
        var fencing = fenced.Select(node => new PreviewStep(PreviewStep.Fence, Resource: "", cluster.NameOf(node)));
        return Previewed.Of(fencing.Concat(steps.Select(step => PreviewStep.Of(step, cluster))));
    }
}

/// <summary>The result of a dry run: the next steps that the cluster would take.</summary>
/// <param name="Outcome">Refused if the request names what does not exist; unknown if the node cannot plan.</param>
/// <param name="Why">A human-readable explanation if the outcome is not done.</param>
/// <param name="Consequences">
/// Set only in the first part of the answer, like the following fields. Some are known without a plan.
/// </param>
/// <param name="IsSoAlready">The command would change nothing.</param>
/// <param name="Objection">Why the command would be refused unless it is forced; empty if it would be accepted.</param>
[Wire(7, 43), Since(3), ReleasedAt(3)]
public sealed partial record Previewed(
    OperatorOutcome Outcome,
    [Max(WireBounds.Text)] string Why,
    [Max(Previewed.MaxSteps)] IReadOnlyList<PreviewStep> Steps,
    [Since(4), Max(Previewed.MaxConsequences)] IReadOnlyList<Consequence> Consequences,
    [Since(4)] bool IsSoAlready,
    [Since(4), Max(400)] string Objection) : ClientAnswer
{
    public const string NotKnown = "not known without quorum, or while a member does not answer";

    private const int MaxSteps = 1000;
    private const int MaxConsequences = 20;

    internal override bool IsObservation => true;

    internal static Previewed[] Refusal(string why) => [new(OperatorOutcome.Refused, why, Steps: [])];

    /// <summary>Splits the steps into the parts of an answer. Null steps mean that this node cannot plan.</summary>
    internal static Previewed[] Of(IEnumerable<PreviewStep>? steps) => steps is null
        ? [new(OperatorOutcome.Unknown, NotKnown, Steps: [])]
        : [.. steps.Chunk(MaxSteps).DefaultIfEmpty([])
            .Select(some => new Previewed(OperatorOutcome.Done, Why: "", some))];

    internal static Previewed[] Of(
        IEnumerable<PreviewStep>? steps, IEnumerable<Consequence> consequences, bool isSoAlready)
    {
        var parts = Of(steps);
        parts[0] = parts[0] with { Consequences = [.. consequences], IsSoAlready = isSoAlready };
        return parts;
    }
}

/// <summary>
/// Asks for the configuration and state of the cluster as a Pacemaker CIB, for a client's own planning.
/// </summary>
[Wire(7, 44), Since(3)]
public sealed partial record GetCib : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster) =>
        [new CibPart(default(Payload)) { Source = Manager.Description }];
}

/// <summary>Asks for the configuration alone as a CIB. The node answers at once, even without quorum.</summary>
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

    /// <summary>
    /// The data from which the CIB is made. Core cannot write XML, so the client port replaces this answer with the
    /// parts of the XML text.
    /// </summary>
    public Scheduling.SchedulerInput? Source { get; init; }

    /// <summary>Used instead of <see cref="Source"/> in the answer to <see cref="GetConfiguredCib"/>.</summary>
    internal ClusterConfiguration? Configured { get; init; }

    internal override bool IsObservation => true;
}
