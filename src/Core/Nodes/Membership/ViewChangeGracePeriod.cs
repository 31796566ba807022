using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides how long <see cref="Membership"/> waits after it finds that a new view is needed (paper 4.2.3). The wait
/// lets connectivity settle, so that several changes lead to one view instead of many.
/// </summary>
internal sealed class ViewChangeGracePeriod(MembershipState state)
{
    // When the period began (null while no view is needed), and when the last timer that was set fires.
    private Instant? _startedAt;
    private Instant? _timerAt;

    // Whether, at the last check, better connected nodes formed a group without this node.
    private bool _wasOutsideBestGroup;

    /// <summary>Ends the period, because no new view is needed any more.</summary>
    public void Reset() => _startedAt = null;

    /// <summary>
    /// Called when this node has accepted another node's proposal. If that proposal fails while this node is outside
    /// the best group, the period restarts, so that the proposer has time for another attempt.
    /// </summary>
    public void OnPromised() => _wasOutsideBestGroup = false;

    /// <summary>
    /// Returns whether the grace period for a view of this group has expired. If it has not, sets a timer for its end.
    /// </summary>
    public bool CheckExpired(Instant now, NodeSet group, bool isOutsideBestGroup, Effects effects)
    {
        Invariant.That(group.Contains(state.Self), group, state.Self);
        // Restart the period when this node drops out of the best group. That briefly happens to the first member that
        // notices a dead node, however long a view has been needed
        // (scenario the-first-member-to-miss-a-node-does-not-leave-the-majority).
        if (_startedAt is null || (isOutsideBestGroup && !_wasOutsideBestGroup)) _startedAt = now;
        _wasOutsideBestGroup = isOutsideBestGroup;
        var remaining = GetDuration(group, isOutsideBestGroup) - (now - _startedAt.Value);
        if (remaining <= TimeSpan.Zero) return true;
        var isTimerSoonEnough = _timerAt is { } next && next > now && next <= now + remaining;
        if (isTimerSoonEnough) return false;
        _timerAt = now + remaining;
        effects.After(remaining, LookDue.Instance);
        return false;
    }

    /// <summary>
    /// Returns the length of the grace period. A node outside the best group always waits for a consensus timeout, so
    /// that the others can agree first.
    /// </summary>
    private TimeSpan GetDuration(NodeSet group, bool isOutsideBestGroup)
    {
        Invariant.That(state.Contacts.Candidates.Contains(group), state.Contacts.Candidates, group);
        var timing = state.Timing;
        var baseDelay = isOutsideBestGroup ? timing.Consensus : TimeSpan.Zero;

        // If the members are unchanged and no renewal is due, one of them may still be about to install this view.
        if (state.MatchesView(group)) return state.NeedsViewRenewal ? baseDelay : timing.Consensus;

        // A coordinator with a broken link may only be the first to notice a dead node. Another member's proposal would
        // fail, and cost the coordinator its knowledge of what lost nodes run
        // (scenario lost-large-packets-are-found-before-a-failover).
        if (state is { View.Coordinator: var coordinator, Contacts: { HasLostMember: true, HasSilentMember: false } }
            && state.Contacts.MembersWithPendingBreaks.Contains(coordinator))
        {
            return baseDelay + timing.Join;
        }

        // A restarted or lost member needs a new view without further delay.
        if (group == state.View?.Nodes || state.Contacts.HasLostMember) return baseDelay;

        // Nodes that boot or reconnect get time to hear each other, so that they join in a single view. The wait is
        // longer if some heard node is not in contact with all others yet.
        if (group == state.Contacts.Candidates) return baseDelay + timing.Join;

        // A majority fences a node that has not joined within the timeout, so the agreement must begin before that.
        var mayFence = state.View is { } view && state.Contacts.HasOutrightQuorum(view.Nodes);
        return baseDelay + (mayFence ? timing.Patience - timing.Token : timing.Patience);
    }
}
