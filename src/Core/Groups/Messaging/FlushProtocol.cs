using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The flush protocol between two views (virtual synchrony). Each view has one total order of items (messages and
/// membership changes of process groups). Members that come from the same view must have the same items of its order
/// before the order of the new view begins.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>Each member reports to the coordinator how far it has received its previous order (<c>OrderEnds</c>). The
/// coordinator asks for missing reports (<c>EndsWanted</c>).</item>
/// <item>The coordinator plans where each previous order ends, and names a source: a member that has all of it
/// (<c>EndsPlanned</c>).</item>
/// <item>Each member fetches what it lacks from the source (<c>ItemsWanted</c>, answered by <c>ItemsAgain</c>).</item>
/// <item>Each member confirms that it is flushed (<c>OrderEnded</c>).</item>
/// <item>Once all have confirmed, the coordinator starts the new order (<c>OrderBegins</c>).</item>
/// </list>
/// In these messages <c>Last</c> is the id of a previous order, and <c>Received</c> is a position in it.
/// </remarks>
internal sealed class FlushProtocol(
    NodeId self, ClusterConfiguration configuration, View view, ItemStream previousStream)
{
    // The interval between resends doubles with each attempt, up to this many times.
    private const int MaxBackoffExponent = 6;

    // On the coordinator: each member's report by node index, and the members that have all planned items.
    private readonly OrderEnds?[] _reports = new OrderEnds?[view.Nodes.IndexLimit];
    private NodeSet _flushedMembers;
    private bool _isStarted;

    // The part of the coordinator's plan that concerns this node, or null until the plan arrives.
    private PlannedEnd? _plan;

    public View View => view;

    /// <summary>The members that come from the same view as this node, and deliver the same items of it.</summary>
    public NodeSet NodesFromSameView => _plan?.Members ?? NodeSet.Of(self);

    /// <summary>Whether the plan has arrived, and this node has all the items that it requires.</summary>
    public bool IsFlushed => _plan?.Received == previousStream.Received;

    /// <summary>Whether a message of this view is consistent with this member's state.</summary>
    public bool IsConsistent(NodeId from, Message message) => message switch
    {
        // Only the first plan is used, so a later one needs no check.
        EndsPlanned planned =>
            _plan is not null
                || IsConsistent(planned.Ends.LastOrDefault(plannedEnd => plannedEnd.Members.Contains(self))),
        ItemsWanted wanted => wanted.Last == previousStream.Id && previousStream.HasItemAt(wanted.From),
        ItemsAgain resent => IsExpectedResend(from, resent),
        // A member can confirm only after the plan, which needs its report.
        OrderEnded => _reports[from.Index] is not null,
        OrderBegins or ItemsOrdered => IsFlushed,
        _ => true,
    };

    /// <summary>Starts the protocol, unless it has started. That happens only when some client uses groups.</summary>
    public void Start(Effects effects)
    {
        if (_isStarted) return;
        _isStarted = true;
        SendReports(attempt: 0, effects);
    }

    /// <summary>
    /// Resends the messages until a plan arrives, because the others may not have installed this view yet.
    /// </summary>
    public void OnResendDue(EndsDue due, Effects effects)
    {
        Invariant.That(due.View == view.Id);
        if (_plan is null) SendReports(due.Attempt, effects);
    }

    public void OnReportRequested(Effects effects)
    {
        Invariant.That(view.Coordinator != self);
        Start(effects);
    }

    /// <summary>
    /// On the coordinator: records a member's report, and sends the plan once all members have reported.
    /// </summary>
    public void OnReport(NodeId from, OrderEnds report, Effects effects)
    {
        if (view.Coordinator != self || _reports[from.Index] is not null) return;
        Invariant.That(view.Contains(from));
        _reports[from.Index] = report;
        Start(effects);
        // Make one plan for each previous order. It ends at the furthest position that one of its members has received,
        // and that member is the source for the others.
        var plans = new SortedDictionary<(OrderId, int), PlannedEnd>();
        foreach (var node in view.Nodes)
        {
            if (_reports[node.Index] is not { } memberReport) return; // A report is still missing.
            // Nodes that have just started have no previous order in common, so each gets its own key and plan.
            var hasNoPreviousOrder = memberReport.Last == default;
            var key = (memberReport.Last, hasNoPreviousOrder ? node.Index : 0);
            if (!plans.TryGetValue(key, out var plan))
                plan = new PlannedEnd(memberReport.Last, NodeSet.Empty, Received: 0, Source: node);
            if (memberReport.Received > plan.Received)
                plan = plan with { Received = memberReport.Received, Source = node };
            plans[key] = plan with { Members = plan.Members + node };
        }

        effects.Send(view.Nodes, new EndsPlanned(view.Id, [.. plans.Values]));
    }

    public void OnPlan(EndsPlanned planned, Effects effects)
    {
        if (_plan is not null) return;
        foreach (var plannedEnd in planned.Ends)
            if (plannedEnd.Members.Contains(self))
                _plan = plannedEnd;
        Invariant.That(_plan is { } plan && plan.Last == previousStream.Id && plan.Received >= previousStream.Received);
        Invariant.That(NodesFromSameView.Contains(_plan.Value.Source));
        FetchOrFinish(effects);
    }

    /// <summary>Sends another member the items that it lacks from their common previous view.</summary>
    public void OnItemsRequested(NodeId from, ItemsWanted wanted, Effects effects)
    {
        Invariant.That(from != self && view.Contains(from));
        // The requester may have received the plan before this node, so the request is not checked against the plan.
        Invariant.That(wanted.Last == previousStream.Id && wanted.From <= previousStream.Received);
        effects.Send(from, new ItemsAgain(view.Id, wanted.From, previousStream.GetBatchFrom(wanted.From)));
    }

    public void OnItemsResent(ItemsAgain resent, Effects effects)
    {
        Invariant.That(_plan is not null);
        previousStream.Append(resent.First, resent.Items);
        FetchOrFinish(effects);
    }

    /// <summary>On the coordinator: records that a member has all planned items.</summary>
    /// <returns>True if all members have them, so that the order of the new view can begin.</returns>
    public bool RecordFlushed(NodeId from)
    {
        Invariant.That(view.Coordinator == self);
        Invariant.That(_reports[from.Index] is not null); // Members end only after the plan, which needs all reports.
        _flushedMembers += from;
        return _flushedMembers == view.Nodes;
    }

    /// <summary>Whether resent items come from the planned source, and are the next that this node lacks.</summary>
    private bool IsExpectedResend(NodeId from, ItemsAgain resent)
    {
        if (_plan is not { } plan || from != plan.Source) return false;
        if (resent.First != previousStream.Received + 1) return false;
        var missingCount = plan.Received - previousStream.Received;
        // This node has received the order at least up to its own last item, so a resent item is never its own.
        return (ulong)resent.Items.Count <= missingCount && resent.Items.All(item => item.From.Node != self);
    }

    /// <summary>Whether the part of the plan that concerns this node is consistent with what it has received.</summary>
    private bool IsConsistent(PlannedEnd plannedEnd) =>
        plannedEnd.Members.Contains(plannedEnd.Source)
        && view.Nodes.Contains(plannedEnd.Members)
        && plannedEnd.Last == previousStream.Id
        && (plannedEnd.Source == self
            ? plannedEnd.Received == previousStream.Received
            : plannedEnd.Received >= previousStream.Received);

    /// <summary>Sends this node's report and, on the coordinator, asks for missing ones. Schedules a resend.</summary>
    private void SendReports(int attempt, Effects effects)
    {
        Invariant.That(_isStarted && attempt <= MaxBackoffExponent);
        if (view.Coordinator == self)
        {
            foreach (var node in view.Nodes - self)
                if (_reports[node.Index] is null)
                    effects.Send(node, new EndsWanted(view.Id));
        }

        if (_reports[self.Index] is null)
            effects.Send(view.Coordinator, new OrderEnds(view.Id, previousStream.Id, previousStream.Received));
        var delay = configuration.Timing.Heartbeat * (1 << attempt);
        effects.After(delay, new EndsDue(view.Id, Math.Min(attempt + 1, MaxBackoffExponent)));
    }

    private void FetchOrFinish(Effects effects)
    {
        Invariant.That(_plan is not null);
        var plan = _plan.Value;
        // Otherwise this node would deliver items that the others never receive.
        Invariant.That(previousStream.Received <= plan.Received);
        if (IsFlushed) effects.Send(view.Coordinator, new OrderEnded(view.Id));
        else effects.Send(plan.Source, new ItemsWanted(view.Id, previousStream.Id, previousStream.Received + 1));
    }
}
