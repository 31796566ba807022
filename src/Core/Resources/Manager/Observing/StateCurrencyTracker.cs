using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>The timeout for the replicated state to catch up in the given view.</summary>
internal sealed record StateOverdue(ViewId View) : Alarm;

/// <summary>Whether this node must start and promote nothing, although its replicated state may be current.</summary>
internal sealed record StartsHeld(bool AreHeld) : Event;

/// <summary>
/// Decides whether the replicated state is current enough to plan with. A coordinator acts only on state that includes
/// everything committed before its view (paper 4.4.5). The timeout decides only when to proceed with the resources that
/// need no such state.
/// </summary>
internal sealed class StateCurrencyTracker(ManagerView view)
{
    private const int TimeoutTokens = 2;

    // The last notice that the replicated state is current, with the view in which it was.
    private StateCurrent? _lastCurrentNotice;

    // The views in which the timeout was started, and has expired.
    private ViewId _timerStartedInView;
    private ViewId _timedOutInView;

    // Whether this partition has no quorum, or is half of a pair without fencing.
    private bool _actsAlone;

    // The latest StateBehind, RivalsChanged and StartsHeld events.
    private bool _isBehind;
    private bool _hasRivals;
    private bool _areStartsHeld;

    /// <summary>
    /// The members that had not caught up when the timeout expired. <see cref="StaleStatePolicy"/> applies to them.
    /// </summary>
    public NodeSet CatchingUp =>
        _timedOutInView == view.Id && _lastCurrentNotice?.View == view.Id ? _lastCurrentNotice.CatchingUp : default;

    public void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        var cluster = view.Configuration;
        var isUnfencedHalf =
            PairRules.IsHalfOfPair(cluster, view.Members) && !cluster.Properties.FencingEnabled
                && view.Quorum.Rules is null;
        _actsAlone = !decided.Quorate || isUnfencedHalf;
        if (!view.IsCoordinator || _timerStartedInView == view.Id || decided.View.Level < FeatureLevel.ReplicatedState)
            return;
        _timerStartedInView = view.Id;
        effects.After(cluster.Timing.Token * TimeoutTokens, new StateOverdue(view.Id));
    }

    public void Apply(Event @event)
    {
        if (@event is AttributesCurrent attributes) _lastCurrentNotice = attributes.State;
        else if (@event is StateBehind behind) _isBehind = behind.IsBehind;
        else if (@event is StartsHeld held) _areStartsHeld = held.AreHeld;
        else if (@event is RivalsChanged rivals) _hasRivals = !rivals.Serving.IsEmpty;
        else if (@event is StateOverdue overdue && overdue.View == view.Id) _timedOutInView = overdue.View;
    }

    /// <summary>Returns how far the planner may trust this node's copy of the replicated state.</summary>
    /// <param name="wasCurrent">The copy has been current in some view of this incarnation.</param>
    public StateFreshness GetCurrency(bool wasCurrent)
    {
        if (_hasRivals || _areStartsHeld) return StateFreshness.Disputed;
        if (view.Current is not { Level: >= FeatureLevel.ReplicatedState }) return StateFreshness.Current;
        // An ordinary member only displays the plan. A partition that acts with neither a majority nor fencing never
        // gets a log leader; the administrator who allowed that prefers the last copy of the state to an outage.
        if (!view.IsHead || _actsAlone) return wasCurrent ? StateFreshness.Current : StateFreshness.Stale;
        var isOverdue = _timedOutInView == view.Id;
        if (_lastCurrentNotice?.View != view.Id)
        {
            if (!isOverdue) return StateFreshness.Awaited;
            return _isBehind ? StateFreshness.Disputed : StateFreshness.Stale;
        }

        // This node's copy is current. Wait for joining members only if placement depends on attributes.
        if (_lastCurrentNotice.HaveJoinersCaughtUp || isOverdue) return StateFreshness.Current;
        var readsAttributes = SchedulerModel.GetOrCreate(view.Configuration).Stale.ReadsAttributes;
        return readsAttributes ? StateFreshness.Awaited : StateFreshness.Current;
    }
}
