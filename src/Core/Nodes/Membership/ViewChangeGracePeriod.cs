using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides how long <see cref="Membership"/> waits after it finds that a new view is needed (paper 4.2.3). The wait
/// lets connectivity settle, so that several changes lead to one view instead of many.
/// </summary>
/// <remarks>
/// <see cref="Membership"/> passes in the <c>group</c>: the nodes with which this node should now be in a view. The
/// "best group" is the best connected set among all heard nodes, and may lack this node. For example, if the link
/// between n1 and n3 breaks and the best group is n1 and n2, then n3 is outside the best group.
/// <para>
/// The wait is made of three timing options. <c>Join</c> is the short interval at which membership messages are
/// repeated. <c>Consensus</c> is the timeout of an agreement. <c>Patience</c> is the time that a lost node gets to
/// return, a little over two tokens.
/// </para>
/// </remarks>
internal sealed class ViewChangeGracePeriod(MembershipState state)
{
    // When the period began; null while no view is needed.
    private Instant? _startedAt;

    // When the last timer that was set fires; null before the first.
    private Instant? _timerAt;

    // Whether, at the last check, better connected nodes formed a group without this node.
    private bool _wasOutsideBestGroup;

    /// <summary>Ends the period, because no new view is needed any more.</summary>
    public void Reset() => _startedAt = null;

    /// <summary>
    /// Called when this node has accepted another node's proposal of a view. If the next check finds this node outside
    /// the best group, the period restarts, which gives the proposer time for another attempt.
    /// </summary>
    public void OnProposalAccepted() => _wasOutsideBestGroup = false;

    /// <summary>
    /// Returns whether the grace period for a view of this group has expired. If it has not, sets a timer for its end.
    /// </summary>
    public bool CheckExpired(Instant now, NodeSet group, bool isOutsideBestGroup, Effects effects)
    {
        Invariant.That(group.Contains(state.Self), group, state.Self);

        // Restart the period when this node drops out of the best group. Suppose that n3 dies and n1 notices first.
        // Then n1 seems worse connected than the others until they notice too. If n1's period had already run out for
        // another reason, n1 would at once form a view without the others
        // (scenario the-first-member-to-miss-a-node-does-not-leave-the-majority).
        var hasJustDroppedOut = isOutsideBestGroup && !_wasOutsideBestGroup;
        if (_startedAt is null || hasJustDroppedOut) _startedAt = now;
        _wasOutsideBestGroup = isOutsideBestGroup;
        var remaining = GetDuration(group, isOutsideBestGroup) - (now - _startedAt.Value);
        if (remaining <= TimeSpan.Zero) return true;
        var isTimerSoonEnough = _timerAt is { } next && next > now && next <= now + remaining;
        if (isTimerSoonEnough) return false;
        _timerAt = now + remaining;
        // The timer makes Membership check again.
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
        var outsiderDelay = isOutsideBestGroup ? timing.Consensus : TimeSpan.Zero;

        // The current view already has the right members. If it needs renewal, for example because the votes have
        // changed, do not wait. Otherwise the likely cause is a member that still reports an older view. Wait, because
        // that member may be about to install the current view.
        if (state.MatchesView(group)) return state.NeedsViewRenewal ? outsiderDelay : timing.Consensus;

        // A member is "lost" if it is gone or has long been out of contact with another member, and "silent" if no
        // member hears it. If the coordinator has lost contact with a member that others still hear, that member may be
        // dead and the coordinator merely the first to notice. So give the others time to notice too. Otherwise another
        // member would propose a view in vain, after which the coordinator could no longer be sure which resources the
        // lost nodes run (scenario lost-large-packets-are-found-before-a-failover).
        var isLostMemberStillHeard = state.Contacts.HasLostMember && !state.Contacts.HasSilentMember;
        if (isLostMemberStillHeard && IsCoordinatorAtBrokenLink()) return outsiderDelay + timing.Join;

        // A restarted or lost member needs a new view without further delay. MatchesView compares nodes and
        // incarnations, and has failed above. So if the nodes are the same, one of them has restarted.
        var hasRestartedMember = group == state.View?.Nodes;
        if (hasRestartedMember || state.Contacts.HasLostMember) return outsiderDelay;

        // What remains is that nodes are booting or reconnecting. Give them time to hear each other, so that they join
        // in a single view. A short wait is enough if every heard node (every candidate) is in the group already.
        var areAllHeardNodesInGroup = group == state.Contacts.Candidates;
        if (areAllHeardNodesInGroup) return outsiderDelay + timing.Join;

        // Some heard node is not in contact with all others yet, so wait longer. But a view with quorum fences a node
        // that has not joined within Patience, so in such a view the agreement must begin one token earlier.
        var mayFence = state.View is { } view && state.Contacts.HasOutrightQuorum(view.Nodes);
        return outsiderDelay + (mayFence ? timing.Patience - timing.Token : timing.Patience);
    }

    /// <summary>Whether the coordinator is at one end of a link that has just broken, and may still heal.</summary>
    private bool IsCoordinatorAtBrokenLink() =>
        state.View is { } view && state.Contacts.MembersWithLinksInGracePeriod.Contains(view.Coordinator);
}
