using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>A request for a dry run. It changes nothing, and is answered from what all members run now.</summary>
/// <remarks>
/// The node collects the members' reports on their resources into a <see cref="Situation"/>, the input of the planner.
/// A <see cref="DryRun"/> then simulates the command on it. The answer lists the steps, such as stops and starts, and
/// their consequences, such as outages. A long answer is split into several <see cref="Previewed"/> parts.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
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
    private protected Situation? CurrentSituation => (Manager as IPlanningManager)?.Overview.CurrentSituation;

    /// <summary>Builds the answer from the steps of a dry run, and from their consequences for clients.</summary>
    private protected Previewed[] BuildAnswer(DryRun run, bool changesNothing) =>
        Previewed.CreateParts(run.Steps, Consequences.DescribeCommand(run, DescribeClientHoldings), changesNothing);

    /// <summary>
    /// Builds the answer for a change from one configuration to the next: the steps before the change, and then those
    /// after it. A null change means that this node cannot plan.
    /// </summary>
    private protected Previewed[] BuildAnswer(
        ForeseenChange? change, ClusterConfiguration current, ClusterConfiguration next, bool changesNothing = false)
    {
        // The steps after the change come from its dry run (Run). If it has none, they come from After, and no
        // consequences for services or clients are known.
        var steps = change?.Before.Select(step => PreviewStep.Of(step, current))
            .Concat(change.Run?.Steps ?? change.After.Select(step => PreviewStep.Of(step, next)));
        var runConsequences = change?.Run is { } run ? Consequences.DescribeCommand(run, DescribeClientHoldings) : [];
        var consequences = runConsequences.Concat(Consequences.DescribeFencingArming(current, next));
        return Previewed.CreateParts(steps, consequences, changesNothing);
    }

    /// <summary>
    /// Describes what the clients on these nodes hold: entries of the replicated state, memberships of process groups,
    /// and locks. Locks are counted only for this node, because it does not know those of other nodes.
    /// </summary>
    private protected IEnumerable<string> DescribeClientHoldings(NodeSet nodes)
    {
        var stack = Host.Stack;
        var lockCountGauge = LockManager.LocksGauge;
        var heldEntries = stack.Components.OfType<ReplicatedState>().SelectMany(state => state.GetKeysHeldOn(nodes));
        var joinedGroups =
            from messaging in stack.Components.OfType<GroupMessaging>()
            from name in messaging.Table.GroupNames
            where messaging.Table.MembersOf(name).Keys.Any(each => nodes.Contains(each.Node))
            select $"group {name}";
        var holdings = heldEntries.Concat(joinedGroups);
        if (!nodes.Contains(stack.Context.Self)) return holdings;
        if (lockCountGauge.ReadFrom(stack.StatusOf(lockCountGauge.Component)) is > 0 and var lockCount)
            return holdings.Prepend(lockCount == 1 ? "1 lock" : $"{lockCount} locks");
        return holdings;
    }
}

/// <summary>Asks what <see cref="StopCluster"/> would do. Like that command, it needs no quorum.</summary>
[Wire(7, 14), Since(FeatureLevel.Findings)]
internal sealed partial record PreviewStop : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        // The outcome is unknown unless this node has a view, and the reports of all members.
        if (Manager is not IPlanningManager { View.Current: not null, Overview: { HasAllReports: true } overview })
            return Previewed.CreateParts(steps: null);
        var run = DryRun.SimulateClusterStop(overview.CurrentSituation ?? overview.PartialSituation);
        // If a stop has failed, the command would wait, so none of its steps are shown.
        var steps = (run.FailedStops.Any() ? [] : run.Steps).Concat(run.LeftRunning);
        return Previewed.CreateParts(steps, Consequences.DescribeClusterStop(run), changesNothing: false);
    }
}

/// <summary>Asks what the cluster would do after an operator's command. The fields are those of the command.</summary>
[Wire(7, 40), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PreviewCommand(
    OperatorAction Action, [Max(MemberTold.MaxName)] string Node, [Max(WireBounds.Id)] string Subject) : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        var kind = OperatorActionKind.Of(Action);
        // An empty node name means this node.
        if ((Node == "" ? Host.Stack.Context.Self : cluster.FindNode(Node)) is not { } node)
            return Previewed.CreateRefusal($"there is no node '{Node}'");
        var subjects = ResolveSubjects(kind, cluster);
        if (subjects is [])
            return Previewed.CreateRefusal(CommandSubjectResolver.DescribeNotFound(kind, Subject, cluster));
        if (kind.IsSwitchover)
            return CurrentSituation is { } currentSituation
                ? PreviewSwitchover(currentSituation, node)
                : Previewed.CreateParts(steps: null);
        if (CurrentSituation is not { } situation)
        {
            // A manager from a plug-in may still provide the steps, though not their consequences.
            if (CommandSubjectResolver.FindIndex(kind, Subject, cluster) is >= 0 and var subject)
                return Previewed.CreateParts(
                    Manager.Foresee(kind, node, subject)?.Select(step => PreviewStep.Of(step, cluster)));
            return Previewed.CreateParts(steps: null);
        }

        var run = DryRun.SimulateCommand(situation, Manager.Decisions, Action, node, subjects);
        var parts = BuildAnswer(run, subjects.All(each => ChangesNothing(situation, node, each)));

        // Only the first part of an answer carries the objection.
        return [parts[0] with { Objection = FindObjection(situation, node, subjects[0]) ?? "" }, .. parts[1..]];
    }

    /// <summary>
    /// Returns the ids to which the command applies: the subject itself, or else its instances. The result is empty if
    /// the command accepts neither.
    /// </summary>
    private string[] ResolveSubjects(OperatorActionKind kind, ClusterConfiguration cluster)
    {
        if (CommandSubjectResolver.IsValidSubject(kind, Subject, cluster)) return [Subject];
        if (Action == OperatorAction.Move || kind.IsSwitchover) return [];
        return [.. CommandSubjectResolver.ExpandInstances(kind, Subject, cluster)];
    }

    private Previewed[] PreviewSwitchover(Situation situation, NodeId requestedNode)
    {
        var validator = new SwitchoverValidator(situation, Manager.Decisions, Action, Subject);
        // A switchover that names no node lets the cluster choose one.
        var node = Node == "" && Action == OperatorAction.Switchover ? validator.ChooseCandidate() : requestedNode;
        var isProtocolTooOld = (Manager as IPlanningManager)?.View.Current?.Level < FeatureLevel.Switchovers;
        var objection = isProtocolTooOld ? OperatorCommandForwarder.TooNewMessage : validator.WhyRefused(node);
        if (objection is not null)
            return [new Previewed(OperatorOutcome.Done, Why: "", Steps: []) { Objection = objection }];
        var run = validator.Simulate(node);
        var steps = run.Steps;
        var consequences = Consequences.DescribeCommand(run, DescribeClientHoldings)
            .Concat(validator.GetDataLoss(node))
            .Concat(validator.GetSlotLoss(node));
        return Previewed.CreateParts(steps, consequences, validator.IsAlreadyPrimary(node));
    }

    /// <summary>Returns why the command would be refused unless it is forced; null if it would be accepted.</summary>
    private string? FindObjection(Situation situation, NodeId node, string subject) => Action switch
    {
        OperatorAction.Move when (Manager as IPlanningManager)?.View.Current?.Level >= FeatureLevel.CheckedMoves =>
            MoveValidator.WhyRefused(
                situation, Manager.Decisions, new OperatorRequest(View: default, Id: 0, Action, node, subject)),
        OperatorAction.Restart when situation.Configuration.Properties.MaintenanceMode
            || !situation.IsManaged[situation.Configuration.FindGroupWith(subject)] =>
                OperatorCommandForwarder.UnmanagedMessage,
        OperatorAction.Leave when !(situation.Members | situation.KnownOff | situation.AbsentDetached).Contains(node) =>
            "that node is no member of this node's view",
        _ => null,
    };

    /// <summary>
    /// Whether the command would leave the operators' decisions, such as the stored moves and bans, as they are.
    /// </summary>
    private bool ChangesNothing(Situation situation, NodeId node, string subject)
    {
        var kind = OperatorActionKind.Of(Action);
        var before = Manager.Decisions;
        // Change applies an action to the decisions, and is null for the actions that do not alter them. Of those
        // actions, only a leave can be known to change nothing: if the node is not a member.
        if (kind.Change is null) return Action == OperatorAction.Leave && !situation.Members.Contains(node);
        var after = before.After(before.Epoch, Action, node, subject);
        // Drop the decisions that the configuration makes redundant, so that they do not count as a change.
        var pruned = after.PruneOrNull(situation.Configuration) ?? after;
        return pruned.HasSameDecisionsAs(before, subject);
    }
}

/// <summary>Asks what the cluster would do if another node were fenced, or confirmed to be off.</summary>
[Wire(7, 41), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PreviewLoss([Max(MemberTold.MaxName)] string Node) : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        if (cluster.FindNode(Node) is not { } lostNode || lostNode == Host.Stack.Context.Self)
            return Previewed.CreateRefusal($"there is no other node '{Node}'");
        if (CurrentSituation is { } situation)
            return BuildAnswer(
                DryRun.SimulateFencing(situation, lostNode), changesNothing: situation.KnownOff.Contains(lostNode));
        // A manager from a plug-in may still provide the steps, though not their consequences.
        return Previewed.CreateParts(Manager.ForeseeLoss(lostNode)?.Select(step => PreviewStep.Of(step, cluster)));
    }
}

/// <summary>Asks what the cluster would do if a node attribute or a ticket had another value.</summary>
/// <param name="Key">Its key in the replicated state.</param>
/// <param name="Value">Absent if the attribute is removed, or the ticket revoked.</param>
[Wire(7, 42), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PreviewAttribute(
    [Max(WireBounds.Text)] string Key, [Max(StateLimits.Value)] string? Value) : PreviewRequest
{
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        if (AttributeName.Of(Key) is not { } name) return Previewed.CreateRefusal($"'{Key}' is no key of an attribute");
        // The owner in a key is the id of a ticket, or else the name of a node.
        var isTicket = name == AttributeName.Ticket(name.Owner);
        if (isTicket) return PreviewTicket(name.Owner, cluster);
        if (cluster.FindNode(name.Owner) is null) return Previewed.CreateRefusal("there is no such node");
        var current = Host.Stack.Of<IAttributes>().All;
        var proposed = current with { Changes = [.. current.Changes, new AttributeValue(name, Value)] };
        return BuildAnswer(
            Manager.Foresee(cluster, proposed, Host.Date, toStop: []), cluster, cluster, ChangesNothing(name));
    }

    /// <summary>Whether the attribute already has the proposed value.</summary>
    private bool ChangesNothing(AttributeName name) => Value == Host.Stack.Of<IAttributes>().All.Changes
        .Where(each => each.Name == name).Select(each => each.Value).LastOrDefault();

    private Previewed[] PreviewTicket(string ticket, ClusterConfiguration cluster)
    {
        var changesNothing = ChangesNothing(AttributeName.Ticket(ticket));
        var isArbitrated = cluster.FindArbitratedTicket(ticket) is not null;
        // A ticket that no arbiter leases must be named by a constraint. The exception is the revocation of a ticket
        // that is still stored, which remains possible after its constraints were removed.
        var revokesStoredTicket = Value is null && !changesNothing;
        var needsConstraint = !isArbitrated && !revokesStoredTicket;
        if (needsConstraint && cluster.Tickets.All(each => each.Ticket != ticket))
            return Previewed.CreateRefusal($"no constraint of the cluster names the ticket '{ticket}'");

        // A null value revokes the ticket. Any value other than "granted" puts it in standby.
        var nextState = Value is null
            ? null
            : new Scheduling.TicketState(ticket, Granted: true, Standby: Value != AttributeName.Granted);
        var parts = PreviewLocally(ticket, nextState, cluster, changesNothing);
        if (!isArbitrated) return parts;

        // For a ticket that an arbiter leases, the consequences also depend on its current holder.
        var ticketStatus = Host.Stack.Components.OfType<ITicketStates>().SelectMany(each => each.Tickets)
            .FirstOrDefault(each => each.Ticket == ticket, new TicketStatus(ticket, State: "", Holder: "", Detail: ""));
        parts[0] = Consequences.AddTicketConsequences(parts[0], ticketStatus, nextState is not null, cluster.Name);
        return parts;
    }

    /// <summary>Previews what the new state of a ticket does at this site. A null state means revoked.</summary>
    private Previewed[] PreviewLocally(
        string ticket, Scheduling.TicketState? nextState, ClusterConfiguration cluster, bool changesNothing)
    {
        if (CurrentSituation is { } situation)
        {
            var run = DryRun.SimulateTicketChange(situation, ticket, nextState);

            // Outages are not listed, because stopping the ticket's resources is the purpose of the command.
            return Previewed.CreateParts(
                run.Steps,
                Consequences.DescribeCommand(run, DescribeClientHoldings)
                    .Where(each => each.Kind is not (Consequence.Outage or Consequence.Site)),
                changesNothing);
        }

        // A manager from a plug-in may still provide the steps, though not their consequences.
        if (Manager.Foresee(ticket, nextState) is not var (fenced, steps)) return Previewed.CreateParts(steps: null);
        var fencing = fenced.Select(node => new PreviewStep(PreviewStep.Fence, Resource: "", cluster.NameOf(node)));
        return Previewed.CreateParts(fencing.Concat(steps.Select(step => PreviewStep.Of(step, cluster))));
    }
}

/// <summary>The result of a dry run: the next steps that the cluster would take.</summary>
/// <param name="Outcome">Refused if the request names what does not exist; unknown if the node cannot plan.</param>
/// <param name="Why">A human-readable explanation if the outcome is not done.</param>
/// <param name="Consequences">
/// What the steps mean for services and clients. Some consequences are known without a plan. This field and the
/// following ones are set only in the first part of an answer.
/// </param>
/// <param name="IsSoAlready">The command would change nothing.</param>
/// <param name="Objection">Why the command would be refused unless it is forced; empty if it would be accepted.</param>
[Wire(7, 43), Since(3), ReleasedAt(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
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

    internal static Previewed[] CreateRefusal(string why) => [new(OperatorOutcome.Refused, why, Steps: [])];

    /// <summary>Splits the steps into the parts of an answer. Null steps mean that this node cannot plan.</summary>
    internal static Previewed[] CreateParts(IEnumerable<PreviewStep>? steps) => steps is null
        ? [new(OperatorOutcome.Unknown, NotKnown, Steps: [])]
        : [.. steps.Chunk(MaxSteps).DefaultIfEmpty([])
            .Select(chunk => new Previewed(OperatorOutcome.Done, Why: "", chunk))];

    internal static Previewed[] CreateParts(
        IEnumerable<PreviewStep>? steps, IEnumerable<Consequence> consequences, bool changesNothing)
    {
        var parts = CreateParts(steps);
        parts[0] = parts[0] with { Consequences = [.. consequences], IsSoAlready = changesNothing };
        return parts;
    }
}

/// <summary>
/// Asks for the configuration and state of the cluster as a Pacemaker CIB, for a client's own planning.
/// </summary>
[Wire(7, 44), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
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
[EditorBrowsable(EditorBrowsableState.Never)]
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
