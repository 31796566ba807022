using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The coordinator's side of operators' commands: each is carried out once in a view, and confirmed to the node that
/// passed it on once no crash can undo it. That node may then ask to be told when the cluster has settled.
/// </summary>
/// <remarks>
/// The key of a command such as a restart is kept only when the members have heard the command. A key that was kept
/// earlier could outlive the command, and the next coordinator would confirm what no node has done.
/// </remarks>
/// <param name="spread">Has the newest operator state kept.</param>
/// <param name="admitMove">Null if the move is to be tried; else its failure, or "" if it is so already.</param>
internal sealed class OperatorRequests(
    ManagerView view, MemberReports reports, OperatorDecisions decisions, Action<Effects> spread,
    Func<OperatorRequest, Effects, string?> admitMove)
{
    /// <summary>No more can be waiting on all nodes together.</summary>
    private const int MaxUnconfirmed = OperatorCommand.MaxWaiting * NodeSet.Capacity;

    private const string Forgotten = "the cluster cannot tell whether it has carried out an earlier attempt";

    private readonly List<Unconfirmed> _unconfirmed = [];
    private long[] _takenUpTo = new long[view.Configuration.Nodes.Count];
    private NodeSet _awaitingCalm;
    private ulong _lastWish;

    public void Forget()
    {
        _unconfirmed.Clear();
        Array.Clear(_takenUpTo);
        view.Members.MakeRoomIn(ref _takenUpTo);
        (_awaitingCalm, _lastWish) = (NodeSet.Empty, 0);
    }

    /// <summary>No member reports on a deleted resource. The sender gives such a command up by itself.</summary>
    public void ForgetDeleted() =>
        _unconfirmed.RemoveAll(each => !each.Asked.IsEmpty && view.Configuration.FindResource(each.Subject) < 0);

    private bool MayCountAsOff => reports.Leaving.Contains(view.Self) && view.Configuration.Resources
        .All(each => reports.Table.In(each.Index, ResourceState.Stopped).Contains(view.Self));

    /// <summary>True if it was taken, now or before; the sender repeats what was not.</summary>
    /// <param name="isDecision">It has changed the state that is to be kept.</param>
    public bool TryTake(NodeId from, OperatorRequest request, Effects effects, out bool isDecision)
    {
        Invariant.That(request.Action != OperatorAction.Leave);
        isDecision = false;
        // What comes late from another view was repeated in this one, and might undo what was ordered since.
        if (view.Current is null || !view.IsCoordinator || !view.IsReportFor(from, request.View)) return false;
        // Before every member has reported, a newer state than ours may be known to one of them.
        if (!reports.AreComplete || _unconfirmed.Count == MaxUnconfirmed) return false;
        // The one before it came too early to be taken, and will come again.
        if (request.After > _takenUpTo[from.Index]) return false;
        var isNew = request.Id > _takenUpTo[from.Index];
        var first = request.Once == "" ? null : _unconfirmed.Find(each => each.Once == request.Once);
        var isKnown = first is not null || decisions.HasTaken(request.Once);
        if (!isKnown && decisions.State.MayHaveForgotten(request))
        {
            if (isNew) _takenUpTo[from.Index] = request.Id;
            effects.Send(from, new OperatorRequestDone(view.Id, request.Id, Forgotten));
            return true;
        }

        var isToBeDone = isNew && !isKnown;
        if (isToBeDone && request.Once != "" && !decisions.TryKnowAllKeys(MayCountAsOff, effects)) return false;
        // The sender found room for it, but other orders came first.
        if (isToBeDone && !decisions.State.HasRoomFor(request.Action, request.Node, request.Subject, request.Until))
            return false;
        if (isNew) _takenUpTo[from.Index] = request.Id;
        // The refusal is sent reliably, so it arrives before the confirmation of a repetition.
        if (isToBeDone && request.IsMove && admitMove(request, effects) is { } why)
            effects.Send(from, new MoveOutcome(view.Id, request.Id, why));
        else isDecision = Accept(from, request, isToBeDone, first, effects);
        return true;
    }

    /// <param name="first">An unconfirmed command with the same key.</param>
    /// <returns>Whether it has changed the state that is to be kept.</returns>
    private bool Accept(NodeId from, OperatorRequest request, bool isToBeDone, Unconfirmed? first, Effects effects)
    {
        var isKept = OperatorActionKind.Of(request.Action).Change is not null;
        var (before, isDecision) = (decisions.State, isToBeDone && isKept);
        var resources = OperatorActionKind.Of(request.Action).ResourcesOf(request.Subject, view.Configuration);
        if (isToBeDone)
        {
            if (isKept) decisions.Change(request, effects);
            foreach (var each in resources)
                effects.Send(view.Members,
                    OrderFor(request, each.Id, view.Current?.Level < FeatureLevel.CommandKeys ? 0 : ++_lastWish));
            if (request.Once != "") effects.Raise(new OrderTaken(request.Once, view.Id.Packed));
        }

        Invariant.That(!isDecision || request.Once == "" || decisions.HasTaken(request.Once));
        if (_unconfirmed.Exists(each => each.From == from && each.Id == request.Id)) return isDecision;
        var asked = !isToBeDone || isKept ? first?.Asked ?? NodeSet.Empty : request.Action switch
        {
            OperatorAction.Restart => reports.Table.RunningOn(resources[0].Index) & view.Members,
            OperatorAction.Refresh or OperatorAction.Reload => view.Members,
            _ => resources.Aggregate(NodeSet.Empty, (all, each) => all | reports.Table.FailedOn(each.Index)),
        };
        // Members take wishes in their order, so the last one stands for all.
        var subject = resources is [.., var last] ? last.Id : request.Subject;
        _unconfirmed.Add(new Unconfirmed(from, request.Id, subject, request.Action)
        {
            Asked = asked,
            Wish = isToBeDone ? _lastWish : first?.Wish ?? 0,
            Once = request.Once,
            IsInState = isKept || request.Once != "",
            WasSoAlready = isDecision && decisions.State.DecidesAs(before, request.Subject),
        });
        Invariant.That(_unconfirmed.Count <= MaxUnconfirmed && request.Id <= _takenUpTo[from.Index]);
        return isDecision;
    }

    /// <summary>A member may have heard what it was told, such as to forget failures.</summary>
    public void OnReport(NodeId from, ResourceReport report)
    {
        Invariant.That(view.IsHead);
        foreach (var each in _unconfirmed)
            if (each.Subject == report.Resource && report.Heard >= each.Wish && HasHeard(each.Action, report.Status))
                each.Asked -= from;
    }

    private static bool HasHeard(OperatorAction action, in ResourceStatus status) => action switch
    {
        OperatorAction.Restart => status.Demands != OnFail.Ignore || !status.State.IsRunning(),
        OperatorAction.Reload => true, // A node says nothing of the resource until its agent has ended.
        _ => status.FailCount == 0,
    };

    private static Message OrderFor(OperatorRequest request, string id, ulong number) => request.Action switch
    {
        OperatorAction.Restart => new RestartWanted(request.View, id, number),
        OperatorAction.Reload => new ReloadWanted(request.View, id, number),
        _ => new ForgetFailures(request.View, id, request.Action == OperatorAction.Refresh, number),
    };

    /// <summary>Confirms what has been done, if no crash can undo it.</summary>
    public void ConfirmKept(Effects effects)
    {
        if (_unconfirmed.Count == 0 || !reports.AreComplete) return;
        Invariant.That(view.IsHead);
        KeepKeys(effects);
        var isKept = decisions.IsKept;
        foreach (var each in _unconfirmed)
            if (each.IsDone(isKept))
                effects.Send(each.From, new OperatorRequestDone(view.Id, each.Id, WasSoAlready: each.WasSoAlready));
        _unconfirmed.RemoveAll(each => each.IsDone(isKept));
    }

    private void KeepKeys(Effects effects)
    {
        if (!view.IsCoordinator) return;
        foreach (var each in _unconfirmed)
        {
            if (!each.Asked.IsEmpty || each.Once == "") continue;
            Invariant.That(each.IsInState); // Else the command would be confirmed before its key is agreed on.
            if (decisions.TryKeepKey(each.Once, effects)) spread(effects);
            each.Once = "";
        }
    }

    public void OnSettledWanted(NodeId from) => _awaitingCalm += from;

    /// <summary>The cluster is stable: everything that was confirmed is carried out.</summary>
    public void ReportSettled(Effects effects)
    {
        if (_awaitingCalm.IsEmpty) return;
        Invariant.That(view.IsCoordinator && view.Members.Contains(_awaitingCalm));
        effects.Send(_awaitingCalm, new ClusterSettled(view.Id));
        _awaitingCalm = NodeSet.Empty;
    }

    private sealed record Unconfirmed(NodeId From, long Id, string Subject, OperatorAction Action)
    {
        /// <summary>Members that have yet to do what the command asks of them.</summary>
        public NodeSet Asked { get; set; }

        /// <summary>The number under which they were told.</summary>
        public ulong Wish { get; init; }

        /// <summary>The key of the command, while the operator state has yet to get it; else empty.</summary>
        public string Once { get; set; } = "";

        /// <summary>The command or its key is part of the operator state.</summary>
        public bool IsInState { get; init; }

        public bool WasSoAlready { get; init; }

        public bool IsDone(bool isStateKept) => Asked.IsEmpty && Once == "" && (isStateKept || !IsInState);
    }
}
