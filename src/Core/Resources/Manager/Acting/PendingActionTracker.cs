using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks the actions that the coordinator has requested and not yet seen finish. There is at most one for each
/// resource on each node, and it is resent at a fixed interval until the node accepts it.
/// </summary>
/// <remarks>
/// The "head" of a view (<c>IsHead</c>) is the member to which the other members report. Only the head has pending
/// actions. A "slot" is the index of one resource on one node in the array of pending actions.
/// <para>
/// This folder carries out the actions of a plan. <c>PendingActionTracker</c> sends and tracks them within the
/// <c>ActionLimits</c>, and <c>ResendTimer</c> times the retries. <c>CloneNotificationRounds</c> surrounds them with
/// clone notifications, and <c>ResourceHistory</c> publishes them. <c>LostNodeTracker</c> remembers what absent nodes
/// may still run.
/// </para>
/// </remarks>
internal sealed class PendingActionTracker
{
    private readonly ManagerView _view;
    private readonly MemberReports _reports;
    private ActionLimits? _limits;
    private int _nodeCount;

    // One slot for each resource on each node (see GetSlot); null while no action is pending there.
    private PendingAction?[] _pending;

    public PendingActionTracker(ManagerView view, MemberReports reports)
    {
        _view = view;
        _reports = reports;
        _nodeCount = view.Configuration.Nodes.Count;
        _pending = new PendingAction?[view.Configuration.Resources.Count * _nodeCount];
    }

    /// <summary>The pending actions, in the layout of <see cref="Situation.Pending"/>.</summary>
    public IReadOnlyList<PendingAction?> Pending => _pending;

    public ActionLimits Limits => _limits ??= new ActionLimits(_view.Configuration, _reports.Table);

    public int Count { get; private set; }

    public long LastActionId { get; private set; }

    /// <summary>Drops all pending actions. None is carried over from one view to the next.</summary>
    public void Clear()
    {
        Array.Clear(_pending);
        _limits = null;
        Count = 0;
    }

    /// <summary>
    /// Drops all pending actions after a configuration change. The next full reports show what is in progress.
    /// </summary>
    public void OnReconfigured()
    {
        Invariant.That(_view.Configuration.Nodes.Count >= _view.Members.IndexLimit);
        _nodeCount = _view.Configuration.Nodes.Count;
        _pending = new PendingAction?[_view.Configuration.Resources.Count * _nodeCount];
        Clear();
    }

    /// <summary>
    /// Sends the action. Returns false if a limit is reached, in which case the action is planned again later.
    /// </summary>
    public bool TrySendAction(in PlannedAction action, Effects effects, PeerNews? peerUpdate = null)
    {
        var slot = GetSlot(action.Resource, action.Node);
        Invariant.That(_pending[slot] is null);
        Invariant.That(action.Action != AgentAction.MigrateTo || action.Peer is not null);
        Invariant.That(_view.IsCoordinator && _view.Members.Contains(action.Node));
        if (Limits.FindReachedLimit(action, peerUpdate) is not null) return false;
        LastActionId++;
        _pending[slot] = new PendingAction(LastActionId, action.Node, action.Action, Progress.Ordered)
        {
            News = peerUpdate,
            Peer = action.Peer,
        };
        Count++;
        Limits.Add(action, peerUpdate);
        Send(slot, effects);
        return true;
    }

    /// <summary>
    /// Updates the progress of a pending action from a node's report of the resource. An action is <c>Ordered</c> until
    /// its node answers, then <c>TakenUp</c> (accepted) or <c>Refused</c>. It ends once the resource is at rest.
    /// </summary>
    public void UpdateProgress(NodeId node, int resource, in ResourceStatus status, bool refused)
    {
        var slot = GetSlot(resource, node);
        if (_pending[slot] is not { } pending) return;
        Invariant.That(_view.IsHead && _view.Members.Contains(pending.Node));
        Invariant.That(status.ActionId <= LastActionId); // Else the report would end an action that is yet to come.
        if (pending.Node != node || pending.ActionId != status.ActionId) return;
        // A refusal is kept until the next resend timer, so that a node that cannot comply now is not asked in a tight
        // loop.
        if (refused) _pending[slot] = pending with { Progress = Progress.Refused };
        else if (status.IsAtRest) RemoveAction(slot);
        else _pending[slot] = pending with { Progress = Progress.TakenUp };
    }

    /// <summary>Resends the actions that no node has accepted, and drops refused ones so they are replanned.</summary>
    public void ResendUnaccepted(Effects effects)
    {
        Invariant.That(_view.IsHead || Count == 0);
        for (var i = 0; i < _pending.Length; i++)
        {
            if (_pending[i] is not { } pending) continue;
            if (pending.Progress == Progress.Ordered) Send(i, effects);
            else if (pending.Progress == Progress.Refused) RemoveAction(i);
        }
    }

    /// <summary>
    /// Handles a request that was never transmitted, because this node's slow disk held it back. Returns true if the
    /// action was withdrawn, so that it is planned again.
    /// </summary>
    /// <remarks>
    /// An action may have been sent several times; <c>Copies</c> counts the sends that may have left this node. While
    /// one remains, the action stays pending. Its node may be executing it, and the resource would run twice if it were
    /// started elsewhere now.
    /// </remarks>
    public bool TryWithdraw(RunAction request)
    {
        var resource = _view.Configuration.FindResource(request.Resource);
        if (resource < 0) return false; // It has been deleted meanwhile.
        // Search the resource's slots for the action.
        var slot = resource * _nodeCount;
        var end = slot + _nodeCount;
        while (slot < end && _pending[slot]?.ActionId != request.ActionId) slot++;
        var isFromCurrentView = request.View == _view.Current?.Id;
        var isFound = slot != end;
        if (!isFromCurrentView || !isFound) return false;
        if (_pending[slot] is not { Progress: Progress.Ordered } pending) return false;
        Invariant.That(pending.Copies > 0);
        Invariant.That(pending.Action == request.Action);
        var remainingSends = pending.Copies - 1;
        _pending[slot] = pending with { Copies = remainingSends };
        var mayHaveReachedNode = remainingSends > 0;
        if (mayHaveReachedNode) return false;
        RemoveAction(slot);
        return true;
    }

    public bool HasPendingAction(int resource, NodeId node) => _pending[GetSlot(resource, node)]?.Node == node;

    private int GetSlot(int resource, NodeId node) => resource * _nodeCount + node.Index;

    private void Send(int slot, Effects effects)
    {
        var pending = _pending[slot];
        Invariant.That(pending is { Progress: Progress.Ordered } && _view.Current is not null);
        _pending[slot] = pending with { Copies = pending.Copies + 1 };
        var resourceId = _view.Configuration.Resources[slot / _nodeCount].Id;
        var request = new RunAction(
            _view.Current.Id, pending.ActionId, resourceId, pending.Action, pending.News, pending.Peer,
            _view.SettingsHash);
        effects.Send(pending.Node, request, _view.Configuration.Timing.Token);
    }

    private void RemoveAction(int slot)
    {
        if (_pending[slot] is not { } ended) return;
        _pending[slot] = null;
        Limits.Remove(slot / _nodeCount, ended.Node);
        Count--;
        Invariant.That(Count >= 0);
    }
}
