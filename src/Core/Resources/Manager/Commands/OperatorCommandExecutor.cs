using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The coordinator's side of operator commands. Each is executed once per view, and confirmed to the forwarding node
/// once no crash can undo it. That node may then ask to be notified when the cluster has settled.
/// </summary>
/// <remarks>
/// There are two kinds of command. A decision, such as standby, changes the replicated operator state. A member
/// request, such as a restart or a cleanup, is sent to the members instead. The steps are:
/// 1. <see cref="TryAccept"/> recognises repetitions, and executes a new command.
/// 2. <see cref="OnReport"/> notes which members have applied a member request.
/// 3. <see cref="ConfirmDurable"/> stores the command's idempotency key, and confirms the command.
/// <para>
/// The idempotency key, or "key" for short, stays the same when a client submits a command again. A request carries it
/// in the field <c>Once</c>, which is empty if the command has no key.
/// </para>
/// <para>
/// The key of a member request is stored only after the members have applied the request. If the key were stored first
/// and the coordinator crashed, the next coordinator would find the key, and confirm a command that no node has run.
/// </para>
/// </remarks>
/// <param name="replicateState">Persists and replicates the newest operator state.</param>
/// <param name="checkMove">
/// Returns null if a move is to be tried, "" if it is already in effect, and otherwise why it fails.
/// </param>
internal sealed class OperatorCommandExecutor(
    ManagerView view, MemberReports reports, OperatorDecisions decisions, Action<Effects> replicateState,
    Func<OperatorRequest, Effects, string?> checkMove)
{
    /// <summary>The most commands that can be waiting on all nodes together.</summary>
    private const int MaxUnconfirmed = OperatorCommand.MaxWaiting * NodeSet.Capacity;

    private const string KeyForgottenMessage = "the cluster cannot tell whether it has carried out an earlier attempt";

    private readonly List<UnconfirmedCommand> _unconfirmed = [];

    // By sender: the id of the last command that was accepted in this view.
    private long[] _acceptedUpTo = new long[view.Configuration.Nodes.Count];

    // The nodes that wait to be notified when the cluster has settled.
    private NodeSet _awaitingSettled;

    // The number of the last request sent to the members in this view. Their reports echo the last that they applied.
    private ulong _lastRequestNumber;

    /// <summary>Forgets all commands and waiting nodes, which are valid for one view only.</summary>
    public void Clear()
    {
        _unconfirmed.Clear();
        Array.Clear(_acceptedUpTo);
        view.Members.MakeRoomIn(ref _acceptedUpTo);
        _awaitingSettled = NodeSet.Empty;
        _lastRequestNumber = 0;
    }

    /// <summary>
    /// Drops the commands about deleted resources, because no member will report on those resources. The nodes that
    /// forwarded the commands notice the deletion too, and answer their clients.
    /// </summary>
    public void DropCommandsForDeleted() =>
        _unconfirmed.RemoveAll(
            each => !each.AwaitedMembers.IsEmpty && view.Configuration.FindResource(each.Subject) < 0);

    /// <summary>
    /// Whether this node is leaving and has stopped everything, so that the other node of a two-node cluster may
    /// already consider it off.
    /// </summary>
    private bool MayPeerConsiderSelfOff => reports.Leaving.Contains(view.Self) && view.Configuration.Resources
        .All(each => reports.Table.In(each.Index, ResourceState.Stopped).Contains(view.Self));

    /// <summary>
    /// Accepts a command. Returns true if it was accepted, now or earlier; otherwise the sender repeats it.
    /// </summary>
    /// <param name="changesState">
    /// Whether the command has changed the operator state, which must then be persisted.
    /// </param>
    public bool TryAccept(NodeId from, OperatorRequest request, Effects effects, out bool changesState)
    {
        Invariant.That(request.Action != OperatorAction.Leave);
        changesState = false;
        // Ignore a late request from another view. It has been resent in this one, and might undo later commands. The
        // "head" is the oldest member of a view, and is the coordinator if that view may act.
        if (view.Current is null || !view.IsCoordinator || !view.IsReportToThisHead(from, request.View)) return false;
        // Before every member has reported, a newer state than ours may be known to one of them.
        if (!reports.AreComplete || _unconfirmed.Count == MaxUnconfirmed) return false;
        // The sender's preceding command (After) has not been accepted yet. Both will be resent, in order.
        if (request.After > _acceptedUpTo[from.Index]) return false;

        // A command can be a repetition in two ways:
        // - Its node has resent it, with the same id.
        // - Its client has submitted it again, with a new id but the same key.
        var hasNewId = request.Id > _acceptedUpTo[from.Index];
        var original = request.Once == "" ? null : _unconfirmed.Find(each => each.IdempotencyKey == request.Once);
        var hasKnownKey = original is not null || decisions.HasAcceptedKey(request.Once);
        // The operator state evicts old keys. If this key may have been evicted, executing the command might run it
        // twice. Answer instead that its outcome is unknown.
        if (!hasKnownKey && decisions.State.MayHaveLostKeyOf(request))
        {
            if (hasNewId) _acceptedUpTo[from.Index] = request.Id;
            effects.Send(from, new OperatorRequestDone(view.Id, request.Id, KeyForgottenMessage));
            return true;
        }

        var shouldExecute = hasNewId && !hasKnownKey;
        // A command with a key must wait until this node knows all earlier keys, or it might run twice.
        if (shouldExecute && request.Once != "" && !decisions.TryEnsureAllKeysKnown(MayPeerConsiderSelfOff, effects))
            return false;
        // The state already uses the ids of a later revision, so the subject may have another id there
        // (scenario `a-command-waits-for-the-revision-that-has-renamed-its-resource`).
        var lagsBehindRenames = decisions.State.Followed > view.Configuration.Agreed.Number;
        if (shouldExecute && request.Subject != "" && lagsBehindRenames) return false;
        // The operator state has a size limit. The sender found room for this command, but others have used it since.
        if (shouldExecute && !decisions.State.HasRoomFor(request.Action, request.Node, request.Subject, request.Until))
            return false;
        if (hasNewId) _acceptedUpTo[from.Index] = request.Id;

        // A move that is refused, or is already in effect, is not executed. Its outcome is sent reliably, so the
        // outcome arrives before the confirmation that a resent copy of the request would get.
        if (shouldExecute && request.IsMove && checkMove(request, effects) is { } moveOutcome)
        {
            effects.Send(from, new MoveOutcome(view.Id, request.Id, moveOutcome));
            return true;
        }

        changesState = ExecuteAndQueue(from, request, shouldExecute, original, effects);
        return true;
    }

    /// <summary>
    /// Executes a command unless it is a repetition, and queues it for confirmation in either case.
    /// <paramref name="original"/> is an unconfirmed command with the same key, or null.
    /// </summary>
    /// <returns>Whether the command has changed the operator state.</returns>
    private bool ExecuteAndQueue(
        NodeId from, OperatorRequest request, bool shouldExecute, UnconfirmedCommand? original, Effects effects)
    {
        var isDecision = OperatorActionKind.Of(request.Action).Change is not null;
        var previousState = decisions.State;
        var changesState = shouldExecute && isDecision;
        var resources = OperatorActionKind.Of(request.Action).GetTargetResources(request.Subject, view.Configuration);
        if (shouldExecute)
        {
            if (isDecision) decisions.ApplyCommand(request, effects);
            SendMemberRequests();
            if (request.Once != "") effects.Raise(new OrderTaken(request.Once, view.Id.Packed));
        }

        Invariant.That(!changesState || request.Once == "" || decisions.HasAcceptedKey(request.Once));
        // A resent command is already queued.
        if (_unconfirmed.Exists(each => each.From == from && each.Id == request.Id)) return changesState;
        // A new member request waits for the members that must apply it. A duplicate waits for the same members as the
        // original command.
        var isNewMemberRequest = shouldExecute && !isDecision;
        var awaitedMembers = isNewMemberRequest ? FindMembersToAwait() : original?.AwaitedMembers ?? NodeSet.Empty;
        // Members apply requests in order, so it is enough to wait for the last one.
        var subject = resources is [.., var last] ? last.Id : request.Subject;
        _unconfirmed.Add(new UnconfirmedCommand(from, request.Id, subject, request.Action)
        {
            AwaitedMembers = awaitedMembers,
            RequestNumber = shouldExecute ? _lastRequestNumber : original?.RequestNumber ?? 0,
            IdempotencyKey = request.Once,
            NeedsDurableState = isDecision || request.Once != "",
            WasAlreadyInEffect = changesState && decisions.State.HasSameDecisionsAs(previousState, request.Subject),
        });
        Invariant.That(_unconfirmed.Count <= MaxUnconfirmed && request.Id <= _acceptedUpTo[from.Index]);
        return changesState;

        // Sends the members one request for each resource on which the command acts.
        void SendMemberRequests()
        {
            foreach (var each in resources)
            {
                // At earlier protocol levels, requests are not numbered.
                var isUnnumbered = view.Current?.Level < FeatureLevel.CommandKeys;
                if (!isUnnumbered) _lastRequestNumber++;
                var number = isUnnumbered ? 0 : _lastRequestNumber;
                effects.Send(view.Members, BuildMemberRequest(request, each.Id, number));
            }
        }

        // Returns the members that must report that they have applied the command.
        NodeSet FindMembersToAwait() => request.Action switch
        {
            OperatorAction.Restart => reports.Table.RunningOn(resources[0].Index) & view.Members,
            OperatorAction.Refresh or OperatorAction.Reload => view.Members,
            // A cleanup waits for the members on which one of the resources has failed.
            _ => resources.Aggregate(NodeSet.Empty, (all, each) => all | reports.Table.FailedOn(each.Index)),
        };
    }

    /// <summary>Notes from a member's report whether it has applied a request, such as a cleanup.</summary>
    public void OnReport(NodeId from, ResourceReport report)
    {
        Invariant.That(view.IsHead);
        foreach (var each in _unconfirmed)
        {
            // Heard is the number of the last request that the member has applied.
            var hasAppliedRequest = each.Subject == report.Resource && report.Heard >= each.RequestNumber;
            if (hasAppliedRequest && HasTakenEffect(each.Action, report.Status)) each.AwaitedMembers -= from;
        }
    }

    /// <summary>Whether a member's status shows that the requested action has taken effect there.</summary>
    private static bool HasTakenEffect(OperatorAction action, in ResourceStatus status) => action switch
    {
        // The node has marked the instance for recovery, so that Demands names a recovery action, or the instance no
        // longer runs.
        OperatorAction.Restart => status.Demands != OnFail.Ignore || !status.State.IsRunning(),
        OperatorAction.Reload => true, // A node reports nothing about the resource until the reload has ended.
        _ => status.FailCount == 0, // A cleanup or a refresh.
    };

    private static Message BuildMemberRequest(OperatorRequest request, string id, ulong number) => request.Action switch
    {
        OperatorAction.Restart => new RestartWanted(request.View, id, number),
        OperatorAction.Reload => new ReloadWanted(request.View, id, number),
        _ => new ForgetFailures(request.View, id, request.Action == OperatorAction.Refresh, number),
    };

    /// <summary>Confirms each executed command to its sender, once no crash can undo it.</summary>
    public void ConfirmDurable(Effects effects)
    {
        if (_unconfirmed.Count == 0 || !reports.AreComplete) return;
        Invariant.That(view.IsHead);
        StoreKeys(effects);
        var isStateDurable = decisions.IsDurable;
        foreach (var each in _unconfirmed)
            if (each.MayConfirm(isStateDurable))
                effects.Send(
                    each.From, new OperatorRequestDone(view.Id, each.Id, WasSoAlready: each.WasAlreadyInEffect));
        _unconfirmed.RemoveAll(each => each.MayConfirm(isStateDurable));
    }

    /// <summary>Stores the idempotency keys of the commands that all awaited members have applied.</summary>
    private void StoreKeys(Effects effects)
    {
        if (!view.IsCoordinator) return;
        foreach (var each in _unconfirmed)
        {
            if (!each.AwaitedMembers.IsEmpty || each.IdempotencyKey == "") continue;
            Invariant.That(each.NeedsDurableState); // Else the command would be confirmed before its key is agreed on.
            if (decisions.TryStoreKey(each.IdempotencyKey, effects)) replicateState(effects);
            each.IdempotencyKey = "";
        }
    }

    public void OnSettledWanted(NodeId from) => _awaitingSettled += from;

    /// <summary>
    /// Notifies the waiting nodes that the cluster is stable, so all confirmed commands have been carried out.
    /// </summary>
    public void ReportSettled(Effects effects)
    {
        if (_awaitingSettled.IsEmpty) return;
        Invariant.That(view.IsCoordinator && view.Members.Contains(_awaitingSettled));
        effects.Send(_awaitingSettled, new ClusterSettled(view.Id));
        _awaitingSettled = NodeSet.Empty;
    }

    /// <summary>An executed command whose sender has not been sent its confirmation yet.</summary>
    private sealed record UnconfirmedCommand(NodeId From, long Id, string Subject, OperatorAction Action)
    {
        /// <summary>Members that have yet to do what the command asks of them.</summary>
        public NodeSet AwaitedMembers { get; set; }

        /// <summary>The sequence number of the request that was sent to the members.</summary>
        public ulong RequestNumber { get; init; }

        /// <summary>The command's idempotency key until it is stored in the operator state; otherwise empty.</summary>
        public string IdempotencyKey { get; set; } = "";

        /// <summary>The command or its key is part of the operator state.</summary>
        public bool NeedsDurableState { get; init; }

        /// <summary>Whether the command has changed nothing, because it was already in effect.</summary>
        public bool WasAlreadyInEffect { get; init; }

        public bool MayConfirm(bool isStateDurable) =>
            AwaitedMembers.IsEmpty && IdempotencyKey == "" && (isStateDurable || !NeedsDurableState);
    }
}
