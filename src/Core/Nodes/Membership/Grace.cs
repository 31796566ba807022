using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides how long <see cref="Membership"/> waits after it finds that a new view is needed (paper 4.2.3). The wait
/// lets connectivity settle, so that several changes lead to one view instead of many.
/// </summary>
internal sealed class Grace(MembershipState state)
{
    // When the period began (null while no view is needed), and when the last timer that was set fires.
    private Instant? _since;
    private Instant? _checksAt;

    // Whether, at the last check, better connected nodes formed a group without this node.
    private bool _wasLeftOver;

    /// <summary>Ends the period, because no new view is needed any more.</summary>
    public void Forget() => _since = null;

    /// <summary>
    /// Called when this node has accepted another node's proposal. If that proposal fails while this node is outside
    /// the best group, the period restarts, so that the proposer has time for another attempt.
    /// </summary>
    public void OnPromised() => _wasLeftOver = false;

    /// <summary>
    /// Returns whether the grace period for a view of this group has expired. If it has not, sets a timer for its end.
    /// </summary>
    public bool IsOver(Instant now, NodeSet group, bool isLeftOver, Effects effects)
    {
        Invariant.That(group.Contains(state.Self), group, state.Self);
        // Restart the period when this node drops out of the best group. That briefly happens to the first member that
        // notices a dead node, however long a view has been needed
        // (scenario the-first-member-to-miss-a-node-does-not-leave-the-majority).
        if (_since is null || (isLeftOver && !_wasLeftOver)) _since = now;
        _wasLeftOver = isLeftOver;
        var rest = Of(group, isLeftOver) - (now - _since.Value);
        if (rest <= TimeSpan.Zero) return true;
        var isTimerSoonEnough = _checksAt is { } next && next > now && next <= now + rest;
        if (isTimerSoonEnough) return false;
        _checksAt = now + rest;
        effects.After(rest, LookDue.Instance);
        return false;
    }

    /// <summary>
    /// Returns the length of the grace period. A node outside the best group always waits for a consensus timeout, so
    /// that the others can agree first.
    /// </summary>
    private TimeSpan Of(NodeSet group, bool isLeftOver)
    {
        Invariant.That(state.Contacts.Nodes.Contains(group), state.Contacts.Nodes, group);
        var timing = state.Timing;
        var grace = isLeftOver ? timing.Consensus : TimeSpan.Zero;

        // If the members are unchanged and no renewal is due, one of them may still be about to install this view.
        if (state.IsView(group)) return state.IsRenewalDue ? grace : timing.Consensus;

        // A coordinator with a broken link may only be the first to notice a dead node. Another member's proposal would
        // fail, and cost the coordinator its knowledge of what lost nodes run
        // (scenario lost-large-packets-are-found-before-a-failover).
        if (state is { View.Coordinator: var coordinator, Contacts: { HasLostMember: true, HasGoneMember: false } }
            && state.Contacts.WithOpenBreaks.Contains(coordinator))
        {
            return grace + timing.Join;
        }

        // A restarted or lost member needs a new view without further delay.
        if (group == state.View?.Nodes || state.Contacts.HasLostMember) return grace;

        // Nodes that boot or reconnect get time to hear each other, so that they join in a single view. The wait is
        // longer if some heard node is not in contact with all others yet.
        if (group == state.Contacts.Nodes) return grace + timing.Join;

        // A majority fences a node that has not joined within the timeout, so the agreement must begin before that.
        var mayFence = state.View is { } view && state.Contacts.WinsOutright(view.Nodes);
        return grace + (mayFence ? timing.Patience - timing.Token : timing.Patience);
    }
}
