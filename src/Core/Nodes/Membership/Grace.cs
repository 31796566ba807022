using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The grace period between the moment at which a new view is needed and the moment at which this node acts on that
/// (paper 4.2.3).
/// </summary>
internal sealed class Grace(MembershipState state)
{
    private Instant? _since;
    private Instant? _checksAt;

    // Whether better connected nodes formed a group without this node ("left over") at the last check.
    private bool _wasLeftOver;

    /// <summary>No view is due any more.</summary>
    public void Forget() => _since = null;

    /// <summary>
    /// Called when this node has accepted another node's proposal. If that proposal fails, the proposer gets time for
    /// another.
    /// </summary>
    public void OnPromised() => _wasLeftOver = false;

    /// <summary>
    /// Returns whether the grace period for a view of this group has expired. If it has not, sets a timer for its end.
    /// </summary>
    public bool IsOver(Instant now, NodeSet group, bool isLeftOver, Effects effects)
    {
        Invariant.That(group.Contains(state.Self), group, state.Self);
        // Restart the period on becoming left over: that briefly happens to the first member to notice a dead node,
        // however long a view has been due (the-first-member-to-miss-a-node-does-not-leave-the-majority).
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
    /// Returns the length of the grace period. There is no wait for a lost member. Nodes that boot or reconnect get
    /// time to hear each other, so that they join in a single view. A member that may still be about to install this
    /// view gets time too. A node that is left over first lets the others agree.
    /// </summary>
    private TimeSpan Of(NodeSet group, bool isLeftOver)
    {
        Invariant.That(state.Contacts.Nodes.Contains(group), state.Contacts.Nodes, group);
        var timing = state.Timing;
        var grace = isLeftOver ? timing.Consensus : TimeSpan.Zero;
        if (state.IsView(group)) return state.IsRenewalDue ? grace : timing.Consensus;
        // The coordinator may only be the first to notice a dead node. Another member's proposal would fail, and cost
        // the coordinator its knowledge of what lost nodes run (lost-large-packets-are-found-before-a-failover).
        if (state is { View.Coordinator: var coordinator, Contacts: { HasLostMember: true, HasGoneMember: false } }
            && state.Contacts.WithOpenBreaks.Contains(coordinator)) return grace + timing.Join;
        if (group == state.View?.Nodes || state.Contacts.HasLostMember) return grace;
        if (group == state.Contacts.Nodes) return grace + timing.Join;
        // A majority fences a node that has not joined within the timeout, so the agreement must begin before that.
        var mayFence = state.View is { } view && state.Contacts.WinsOutright(view.Nodes);
        return grace + (mayFence ? timing.Patience - timing.Token : timing.Patience);
    }
}
