using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks the actions that the coordinator has requested and not yet seen finish. There is at most one for each
/// resource on each node, and it is resent at a fixed interval until the node accepts it.
/// </summary>
/// <remarks>
/// This folder carries out the actions of a plan. <c>OrderedActions</c> sends and tracks them within the
/// <c>ActionLimits</c>, and <c>AskAgain</c> times the retries. <c>PeerRounds</c> surrounds them with clone
/// notifications, and <c>ResourceHistory</c> publishes them. <c>LostNodes</c> remembers what absent nodes may still
/// run.
/// </remarks>
internal sealed class OrderedActions
{
    private readonly ManagerView _view;
    private readonly MemberReports _reports;
    private ActionLimits? _limits;
    private int _width;

    // One slot for each resource on each node.
    private PendingAction?[] _pending;

    public OrderedActions(ManagerView view, MemberReports reports)
    {
        _view = view;
        _reports = reports;
        _width = view.Configuration.Nodes.Count;
        _pending = new PendingAction?[view.Configuration.Resources.Count * _width];
    }

    /// <summary>The pending actions, in the layout of <see cref="Situation.Pending"/>.</summary>
    public IReadOnlyList<PendingAction?> Pending => _pending;

    public ActionLimits Limits => _limits ??= new ActionLimits(_view.Configuration, _reports.Table);

    public int Count { get; private set; }

    public long LastActionId { get; private set; }

    /// <summary>Drops all pending actions. None is carried over from one view to the next.</summary>
    public void Forget()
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
        _width = _view.Configuration.Nodes.Count;
        _pending = new PendingAction?[_view.Configuration.Resources.Count * _width];
        Forget();
    }

    /// <summary>
    /// Sends the action. Returns false if a limit is reached, in which case the action is planned again later.
    /// </summary>
    public bool TryOrder(in PlannedAction action, Effects effects, PeerNews? update = null)
    {
        var place = PlaceOf(action.Resource, action.Node);
        Invariant.That(_pending[place] is null);
        Invariant.That(action.Action != AgentAction.MigrateTo || action.Peer is not null);
        Invariant.That(_view.IsCoordinator && _view.Members.Contains(action.Node));
        if (Limits.Reached(action, update) is not null) return false;
        LastActionId++;
        _pending[place] = new PendingAction(LastActionId, action.Node, action.Action, Progress.Ordered)
        {
            News = update,
            Peer = action.Peer,
        };
        Count++;
        Limits.Add(action, update);
        Send(place, effects);
        return true;
    }

    /// <summary>Updates the progress of a pending action from a node's report of the resource.</summary>
    public void Follow(NodeId node, int resource, in ResourceStatus status, bool refused)
    {
        var place = PlaceOf(resource, node);
        if (_pending[place] is not { } pending) return;
        Invariant.That(_view.IsHead && _view.Members.Contains(pending.Node));
        Invariant.That(status.ActionId <= LastActionId); // Else the report would end an action that is yet to come.
        if (pending.Node != node || pending.ActionId != status.ActionId) return;
        // A refusal is kept until the next resend timer, so that a node that cannot comply now is not asked in a tight
        // loop.
        if (refused) _pending[place] = pending with { Progress = Progress.Refused };
        else if (status.IsAtRest) End(place);
        else _pending[place] = pending with { Progress = Progress.TakenUp };
    }

    /// <summary>Resends the actions that no node has accepted, and drops refused ones so they are replanned.</summary>
    public void Repeat(Effects effects)
    {
        Invariant.That(_view.IsHead || Count == 0);
        for (var i = 0; i < _pending.Length; i++)
        {
            if (_pending[i] is not { } pending) continue;
            if (pending.Progress == Progress.Ordered) Send(i, effects);
            else if (pending.Progress == Progress.Refused) End(i);
        }
    }

    /// <summary>
    /// Handles a copy of a request that a slow disk held back. If every copy was held, the action is withdrawn and
    /// planned again, and the result is true. Otherwise it stays pending, because its node may be executing it, and a
    /// resource that was started elsewhere now would run twice.
    /// </summary>
    public bool Withdraw(RunAction order)
    {
        var resource = _view.Configuration.FindResource(order.Resource);
        if (resource < 0) return false; // It has been deleted meanwhile.
        // Search the resource's slots for the action.
        var place = resource * _width;
        var end = place + _width;
        while (place < end && _pending[place]?.ActionId != order.ActionId) place++;
        if (order.View != _view.Current?.Id || place == end) return false;
        if (_pending[place] is not { Progress: Progress.Ordered } pending) return false;
        Invariant.That(pending.Copies > 0);
        Invariant.That(pending.Action == order.Action);
        _pending[place] = pending with { Copies = pending.Copies - 1 };
        if (pending.Copies > 1) return false;
        End(place);
        return true;
    }

    public bool HasOn(int resource, NodeId node) => _pending[PlaceOf(resource, node)]?.Node == node;

    private int PlaceOf(int resource, NodeId node) => resource * _width + node.Index;

    private void Send(int place, Effects effects)
    {
        var pending = _pending[place];
        Invariant.That(pending is { Progress: Progress.Ordered } && _view.Current is not null);
        _pending[place] = pending with { Copies = pending.Copies + 1 };
        var id = _view.Configuration.Resources[place / _width].Id;
        var order = new RunAction(
            _view.Current.Id, pending.ActionId, id, pending.Action, pending.News, pending.Peer, _view.Settings);
        effects.Send(pending.Node, order, _view.Configuration.Timing.Token);
    }

    private void End(int place)
    {
        if (_pending[place] is not { } ended) return;
        _pending[place] = null;
        Limits.Remove(place / _width, ended.Node);
        Count--;
        Invariant.That(Count >= 0);
    }
}
