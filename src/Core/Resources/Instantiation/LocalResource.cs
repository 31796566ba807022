using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// What the executor remembers about one resource on its own node. At most one agent call is ever under way.
/// </summary>
/// <param name="number">Names the resource in alarms. No other resource of this life has it.</param>
internal sealed class LocalResource(Resource definition, NodeId self, int number)
{
    private long _lastCall;
    private bool _hasOtherWatch;

    public Resource Definition { get; private set; } = definition;

    public int Number => number;

    /// <summary>Its state is of an earlier definition, so it is probed as soon as its agent is free.</summary>
    public bool IsDoubted { get; set; }

    public ResourceState State { get; set; } = ResourceState.Unknown;

    /// <summary>This node never looks for the resource and never runs it (<c>resource-discovery</c>).</summary>
    public bool IsUnprobed { get; set; }

    public int FailCount { get; set; }

    public ResourceBan Ban { get; set; }

    public string Reason { get; set; } = "";

    /// <summary>The action of which <see cref="Reason"/> tells, if it tells of one.</summary>
    public FailedAction? Failed { get; private set; }

    /// <summary>What its failures ask of the cluster, until that is done or an operator has cleaned up.</summary>
    public OnFail Demands { get; set; }

    /// <summary>The call under way, or zero. A reply with another id is late or not ours.</summary>
    public long CallId { get; set; }

    public AgentAction CallAction { get; private set; }

    /// <summary>Grows with every change of state, so that alarms of an older state are known as stale.</summary>
    public long Generation { get; set; }

    /// <summary>Grows with every failure and with its forgiveness.</summary>
    public long Failure { get; set; }

    /// <summary>The last of those of which <see cref="FailureMemory"/> knows.</summary>
    public long KeptFailure { get; set; }

    /// <summary>The view whose coordinator gave the last action, and that action.</summary>
    public ViewId ActionView { get; set; }

    public long ActionId { get; set; }

    /// <summary>An order of which the agent has yet to be told, or is being told; null if there is none.</summary>
    public RunAction? Notice { get; set; }

    /// <summary>The last order of which the agent was told, or is being told.</summary>
    public RunAction? Told { get; set; }

    /// <summary>What came with the order to stop, promote or demote; the call may have to wait for another.</summary>
    public PeerNews? NewsOfChange { get; set; }

    public bool IsDegraded => Health?.Concern is not null;

    /// <summary>Its agent has yet to take up changed parameters.</summary>
    public bool IsToReload { get; set; }

    /// <summary>The call by which it does; zero if there is none.</summary>
    public long ReloadId { get; set; }

    /// <summary>The node began on an empty disk, and may have forgotten that the resource is on its way.</summary>
    public bool MayBeForgotten { get; set; }

    /// <summary>Of the last live migration here: the node at its other end.</summary>
    public NodeId? Peer { get; set; }

    /// <summary>See <see cref="AgentCall.Token"/>.</summary>
    public ulong Token { get; set; }

    /// <summary>The token with which the instance was started: a smaller one is of an earlier instance.</summary>
    public ulong StartToken { get; private set; }

    /// <summary>The last call by which the agent may have replaced the processes of the resource.</summary>
    public long LastChange { get; private set; }

    /// <summary>An order that waits for the end of a monitor of the stopped resource.</summary>
    public (NodeId From, RunAction Order)? Waiting { get; set; }

    public MonitorSchedule Monitors { get; } = new(definition, self, number);

    /// <summary>Null unless an instance runs, or is being started, promoted or demoted.</summary>
    public InstanceHealth? Health { get; private set; }

    /// <summary>The <see cref="InstanceHealth.Concern"/> of the last report.</summary>
    public string? ToldConcern { get; set; }

    /// <summary>What is wrong now, or else what went wrong last.</summary>
    public string Remark =>
        Health?.Concern is { } concern ? ResourceStatus.Shortened(ResourceStatus.Degraded + concern) : Reason;

    public void BeginCall(long id, AgentAction action)
    {
        Invariant.That(CallId == 0 && id > _lastCall);
        (CallId, _lastCall, CallAction) = (id, id, action);
        if (action != AgentAction.Monitor) LastChange = id;
    }

    /// <summary>
    /// Takes the definition of another configuration. A running instance is not probed for other parameters, because
    /// its agent is about to take them up.
    /// </summary>
    /// <param name="isDoubted">The state may be wrong for a reason that the definition does not show.</param>
    public void Redefine(Resource next, bool isUnprobed, bool isDoubted)
    {
        var last = Definition;
        Invariant.That(next.Id == last.Id);
        var runs = State.IsRunning() || State is ResourceState.Promoting or ResourceState.Demoting;
        var hasOtherParameters = next.Parameters.Count != last.Parameters.Count
            || !next.Parameters.All(last.Parameters.Contains);
        IsDoubted |= isDoubted || (IsUnprobed && !isUnprobed) || (hasOtherParameters && !runs)
            || (next.Agent, next.Process.User, next.IsPromotable) != (last.Agent, last.Process.User, last.IsPromotable);
        _hasOtherWatch |= (next.Monitor, next.MonitorTimeout) != (last.Monitor, last.MonitorTimeout)
            || !next.Watch.IsSameAs(last.Watch) || IsUnprobed != isUnprobed;
        // The alarm of the old timeout becomes stale.
        if (next.FailureTimeout != last.FailureTimeout && FailCount > 0) Failure++;
        (Definition, IsUnprobed) = (next, isUnprobed);
    }

    /// <summary>
    /// A monitor that is under way is judged by the options with which it began. The machine watches a process only
    /// from a call of the agent on, so a monitor is due at once where it has to.
    /// </summary>
    public void TakeOtherWatch(Effects effects)
    {
        if (!_hasOtherWatch || CallId != 0) return;
        Invariant.That(!State.IsChanging());
        _hasOtherWatch = false;
        Monitors.Take(Definition);
        LastChange = _lastCall + 1; // What the machine has watched so far may be another process or file.
        Health?.Take(Definition);
        if (State.IsRunning() || State == ResourceState.Stopped)
            Become(State, effects, isDue: State.IsRunning() && Definition.Watch.IsPassive);
    }

    /// <summary>Takes another state, and is watched as that state asks.</summary>
    /// <param name="isDue">See <see cref="MonitorSchedule.Begin"/>.</param>
    public void Become(ResourceState state, Effects effects, bool isDue = false)
    {
        var before = State;
        State = state;
        Generation++;
        MonitorRole? role = state switch
        {
            ResourceState.Started => MonitorRole.Unpromoted,
            ResourceState.Promoted => MonitorRole.Promoted,
            ResourceState.Stopped when !IsUnprobed => MonitorRole.Stopped,
            _ => null,
        };
        Monitors.Begin(role, Generation, staggers: before == ResourceState.Unknown || before == state, isDue, effects);
        Invariant.That(state != ResourceState.Starting || Health is null);
        if (state == ResourceState.Starting) StartToken = Token;
        var lives = state.IsRunning()
            || state is ResourceState.Starting or ResourceState.Promoting or ResourceState.Demoting;
        Health = lives ? Health ?? new InstanceHealth(Definition, number) : null;
        if (state.IsRunning()) Health?.Begin(Generation, before == ResourceState.Starting, effects);
    }

    /// <summary>The state in which a monitor has found it running.</summary>
    public ResourceState RoleIn(AgentReply reply)
    {
        Invariant.That(AgentVerdict.IsRunning(reply));
        return Definition.IsPromotable && AgentVerdict.IsPromoted(reply)
            ? ResourceState.Promoted
            : ResourceState.Started;
    }

    /// <summary>Says what went wrong, which need not count as a failure.</summary>
    public void Blame(AgentAction action, AgentReply reply, ResourceBan ban) =>
        Blame(AgentVerdict.Describe(action, reply), FailedAction.Of(action, reply), ban);

    public void Blame(string reason, FailedAction? failed, ResourceBan ban)
    {
        Invariant.That(CallId == 0);
        Failure++;
        (Reason, Failed) = (reason, failed);
        Invariant.That(Reason != ""); // That stands for no failure.
        if (ban > Ban) Ban = ban;
    }

    public void Fail(string reason, FailedAction? failed, ResourceBan ban)
    {
        FailCount = Math.Min(FailCount + 1, Score.Infinity);
        Blame(reason, failed, ban);
        var onFail = AgentVerdict.After(failed?.Action ?? AgentAction.Monitor, Definition.OnFail);
        // Every failure asks for a restart: to say so would hide what else is asked.
        if (Demands == OnFail.Restart) Demands = OnFail.Ignore;
        if (onFail > Demands && onFail != OnFail.Restart) Demands = onFail;
        Invariant.That(Demands != OnFail.Restart);
    }

    /// <summary>What has failed in an earlier life of this node's process counts still.</summary>
    public void Recall(FailuresRecalled recalled)
    {
        Invariant.That(FailCount == 0 && Ban == ResourceBan.None);
        (FailCount, Ban, Reason, Demands) = (recalled.FailCount, recalled.Ban, recalled.Reason, recalled.Demands);
        Failed = recalled.Failed;
        KeptFailure = ++Failure;
    }

    /// <summary>What a failure asked for has been done.</summary>
    public void Settle(OnFail demand)
    {
        Invariant.That(demand != OnFail.Ignore);
        if (Demands == demand) Demands = OnFail.Ignore;
    }

    public void Forgive()
    {
        FailCount = 0;
        Ban = ResourceBan.None;
        (Reason, Failed) = ("", null);
        Demands = OnFail.Ignore;
        Failure++;
    }

    /// <summary>What its next life is to know: what lasts until a cleanup.</summary>
    public FailuresChanged Keep()
    {
        Invariant.That(KeptFailure < Failure);
        Invariant.That(Failed is null || Reason != "");
        KeptFailure = Failure;
        var lasts = Demands is OnFail.Block or OnFail.Stop or OnFail.Standby;
        return new FailuresChanged(Definition.Id, FailCount, Ban, lasts ? Demands : OnFail.Ignore, Reason, Failed);
    }

    public ResourceStatus StatusIn(ViewId view) => new(
        IsDoubted ? ResourceState.Unknown : State, FailCount, Ban, LastActionIn(view), Remark, Demands, IsDegraded,
        Failed);

    /// <summary>Zero if that view's coordinator has given none.</summary>
    public long LastActionIn(ViewId view) => ActionView == view ? ActionId : 0;
}
