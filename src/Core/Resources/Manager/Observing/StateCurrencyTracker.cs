using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>The timeout for the replicated state to catch up in the given view.</summary>
internal sealed record StateOverdue(ViewId View) : Alarm;

/// <summary>
/// Says whether this node must start and promote nothing, even if its replicated state is current. While
/// <paramref name="AreHeld"/> is true, <see cref="StateCurrencyTracker"/> reports the state as disputed.
/// </summary>
internal sealed record StartsHeld(bool AreHeld) : Event;

/// <summary>
/// Decides whether the replicated state is current enough to plan with. A coordinator acts only on state that includes
/// everything committed before its view (paper 4.4.5). If the state does not catch up before a timeout, the coordinator
/// proceeds only with the resources that need no such state.
/// </summary>
/// <remarks>
/// In each view, the result on the coordinator is one of these:
/// <list type="bullet">
/// <item><c>Awaited</c>: the coordinator waits for the notice that its copy of the state is current.</item>
/// <item><c>Current</c>: that notice has come.</item>
/// <item><c>Stale</c>: the timeout has expired first. <see cref="StaleStatePolicy"/> limits what may be done.</item>
/// <item><c>Disputed</c>: nothing may start at all. The copy may lack committed changes, or nodes with another history
/// are serving, or a <see cref="StartsHeld"/> event forbids starts.</item>
/// </list>
/// </remarks>
internal sealed class StateCurrencyTracker(ManagerView view)
{
    // How long the state may take to catch up in a view, in token timeouts.
    private const int TimeoutTokens = 2;

    // The last notice that the replicated state is current, with the view in which it was.
    private StateCurrent? _lastCurrentNotice;

    // The last view in which the timer was started.
    private ViewId _timerStartedInView;

    // The last view in which the timer has expired.
    private ViewId _timedOutInView;

    // True if this partition has no quorum, or is one node of a two-node cluster without fencing. Such a partition may
    // be allowed to act, but it has no majority, so the replicated log has no leader.
    private bool _lacksMajority;

    // Whether this node may lack committed changes, by the latest StateBehind event.
    private bool _isBehind;

    // Whether nodes with an unrelated history serve with a quorum of their own, by the latest RivalsChanged event.
    private bool _hasRivals;

    // The value of the latest StartsHeld event.
    private bool _areStartsHeld;

    /// <summary>
    /// The members that had not caught up when the timeout expired. <see cref="StaleStatePolicy"/> applies to them.
    /// </summary>
    public NodeSet MembersCatchingUp =>
        _timedOutInView == view.Id && _lastCurrentNotice?.View == view.Id ? _lastCurrentNotice.CatchingUp : default;

    public void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        var cluster = view.Configuration;
        // An electorate has its own rules for a pair, so this applies only to a view without one (Rules is null).
        var isAloneInPairWithoutFencing =
            PairRules.IsHalfOfPair(cluster, view.Members) && !cluster.Properties.FencingEnabled
                && view.QuorumForecast.Rules is null;
        _lacksMajority = !decided.Quorate || isAloneInPairWithoutFencing;
        // Only the coordinator waits for the state. It starts the timeout once in each view.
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
    public StateFreshness GetFreshness(bool wasCurrent)
    {
        if (_hasRivals || _areStartsHeld) return StateFreshness.Disputed;
        if (view.Current is not { Level: >= FeatureLevel.ReplicatedState }) return StateFreshness.Current;

        // Two kinds of node settle for a copy that was current at some time:
        // - A member that is not the view's oldest (its head) only displays the plan.
        // - A partition without a majority never gets a log leader, so it could never catch up. The administrator who
        //   allowed it to act prefers the last copy of the state to an outage.
        if (!view.IsHead || _lacksMajority) return wasCurrent ? StateFreshness.Current : StateFreshness.Stale;
        var isOverdue = _timedOutInView == view.Id;
        if (_lastCurrentNotice?.View != view.Id)
        {
            // This node's copy has not been current in this view yet.
            if (!isOverdue) return StateFreshness.Awaited;
            return _isBehind ? StateFreshness.Disputed : StateFreshness.Stale;
        }

        // This node's copy is current, but members that have just joined may have attribute changes that it lacks. Wait
        // for those until the timeout, and only if placement depends on attributes.
        if (_lastCurrentNotice.HaveJoinersCaughtUp || isOverdue) return StateFreshness.Current;
        var readsAttributes = SchedulerModel.GetOrCreate(view.Configuration).StalePolicy.ReadsAttributes;
        return readsAttributes ? StateFreshness.Awaited : StateFreshness.Current;
    }
}
