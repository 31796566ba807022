using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The flush protocol between two views (virtual synchrony). Members that come from the same view must have the same
/// items of its order before the order of the new view begins. Each member reports to the coordinator how much it has.
/// The coordinator plans where each previous order ends, and names a member that has all of it. Members fetch what they
/// lack and confirm, and the coordinator then starts the new order.
/// </summary>
internal sealed class OrderChange(NodeId self, ClusterConfiguration configuration, View view, ItemStream last)
{
    // The interval between resends doubles with each attempt, up to this many times.
    private const int MaxBackoff = 6;

    // On the coordinator: each member's report by node index, and the members that have all planned items.
    private readonly OrderEnds?[] _ends = new OrderEnds?[view.Nodes.IndexLimit];
    private NodeSet _ended;
    private bool _isBegun;

    // The part of the coordinator's plan that concerns this node, or null until the plan arrives.
    private PlannedEnd? _plan;

    public View View => view;

    /// <summary>The members that come from the same view as this node, and deliver the same items of it.</summary>
    public NodeSet Together => _plan?.Members ?? NodeSet.Of(self);

    /// <summary>Whether this node has all the items that the plan requires.</summary>
    public bool HasEnded => _plan?.Received == last.Received;

    /// <summary>Whether a message of this view is consistent with this member's state.</summary>
    public bool Fits(NodeId from, Message message) => message switch
    {
        EndsPlanned planned => _plan is not null || Fits(planned.Ends.LastOrDefault(end => end.Members.Contains(self))),
        ItemsWanted wanted => wanted.Last == last.Id && last.Keeps(wanted.From),
        // This node has the whole order up to its own last item, so none of its own items can be missing.
        ItemsAgain again => _plan is { } plan && from == plan.Source && again.First == last.Received + 1
            && (ulong)again.Items.Count <= plan.Received - last.Received
            && again.Items.All(item => item.From.Node != self),
        OrderEnded => _ends[from.Index] is not null,
        OrderBegins or ItemsOrdered => HasEnded,
        _ => true,
    };

    /// <summary>Starts the protocol, unless it has started. That happens only when some client uses groups.</summary>
    public void Begin(Effects effects)
    {
        if (_isBegun) return;
        _isBegun = true;
        Send(attempt: 0, effects);
    }

    /// <summary>
    /// Resends the messages until a plan arrives, because the others may not have installed this view yet.
    /// </summary>
    public void OnDue(EndsDue due, Effects effects)
    {
        Invariant.That(due.View == view.Id);
        if (_plan is null) Send(due.Attempt, effects);
    }

    public void OnEndsWanted(Effects effects)
    {
        Invariant.That(view.Coordinator != self);
        Begin(effects);
    }

    /// <summary>
    /// On the coordinator: records a member's report, and sends the plan once all members have reported.
    /// </summary>
    public void OnEnds(NodeId from, OrderEnds ends, Effects effects)
    {
        if (view.Coordinator != self || _ends[from.Index] is not null) return;
        Invariant.That(view.Contains(from));
        _ends[from.Index] = ends;
        Begin(effects);
        // Make one plan for each previous order. It ends at the furthest position that one of its members has received,
        // and that member is the source for the others.
        var plans = new SortedDictionary<(OrderId, int), PlannedEnd>();
        foreach (var node in view.Nodes)
        {
            if (_ends[node.Index] is not { } end) return; // A report is still missing.
            // Nodes that have just started have no previous order in common, so each gets its own plan.
            var key = (end.Last, end.Last == default ? node.Index : 0);
            if (!plans.TryGetValue(key, out var plan))
                plan = new PlannedEnd(end.Last, NodeSet.Empty, Received: 0, node);
            var isFurther = end.Received > plan.Received;
            plans[key] = new PlannedEnd(
                end.Last, plan.Members + node, isFurther ? end.Received : plan.Received,
                isFurther ? node : plan.Source);
        }

        effects.Send(view.Nodes, new EndsPlanned(view.Id, [.. plans.Values]));
    }

    public void OnPlanned(EndsPlanned planned, Effects effects)
    {
        if (_plan is not null) return;
        foreach (var end in planned.Ends)
            if (end.Members.Contains(self))
                _plan = end;
        Invariant.That(_plan is { } plan && plan.Last == last.Id && plan.Received >= last.Received);
        Invariant.That(Together.Contains(_plan.Value.Source));
        FetchOrFinish(effects);
    }

    /// <summary>Sends another member the items that it lacks from their common previous view.</summary>
    public void OnWanted(NodeId from, ItemsWanted wanted, Effects effects)
    {
        Invariant.That(from != self && view.Contains(from));
        // The plan may not be here yet.
        Invariant.That(wanted.Last == last.Id && wanted.From <= last.Received);
        effects.Send(from, new ItemsAgain(view.Id, wanted.From, last.From(wanted.From)));
    }

    public void OnAgain(ItemsAgain again, Effects effects)
    {
        Invariant.That(_plan is not null);
        last.Append(again.First, again.Items);
        FetchOrFinish(effects);
    }

    /// <summary>On the coordinator: records that a member has all planned items.</summary>
    /// <returns>True if all members have them, so that the order of the new view can begin.</returns>
    public bool OnEnded(NodeId from)
    {
        Invariant.That(view.Coordinator == self);
        Invariant.That(_ends[from.Index] is not null); // Members end only after the plan, which needs all reports.
        _ended += from;
        return _ended == view.Nodes;
    }

    /// <summary>Whether the part of the plan that concerns this node is consistent with what it has received.</summary>
    private bool Fits(PlannedEnd end) =>
        end.Members.Contains(end.Source)
        && view.Nodes.Contains(end.Members)
        && end.Last == last.Id
        && (end.Source == self ? end.Received == last.Received : end.Received >= last.Received);

    /// <summary>Sends this node's report and, on the coordinator, asks for missing ones. Schedules a resend.</summary>
    private void Send(int attempt, Effects effects)
    {
        Invariant.That(_isBegun && attempt <= MaxBackoff);
        if (view.Coordinator == self)
        {
            foreach (var node in view.Nodes - self)
                if (_ends[node.Index] is null)
                    effects.Send(node, new EndsWanted(view.Id));
        }

        if (_ends[self.Index] is null) effects.Send(view.Coordinator, new OrderEnds(view.Id, last.Id, last.Received));
        var delay = configuration.Timing.Heartbeat * (1 << attempt);
        effects.After(delay, new EndsDue(view.Id, Math.Min(attempt + 1, MaxBackoff)));
    }

    private void FetchOrFinish(Effects effects)
    {
        Invariant.That(_plan is not null);
        var plan = _plan.Value;
        // Otherwise this node would deliver items that the others never receive.
        Invariant.That(last.Received <= plan.Received);
        if (HasEnded) effects.Send(view.Coordinator, new OrderEnded(view.Id));
        else effects.Send(plan.Source, new ItemsWanted(view.Id, last.Id, last.Received + 1));
    }
}
