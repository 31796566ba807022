using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Applies the joins and leaves of process groups (paper 4.3.1) to the group table, and reports each change to the
/// clients on this node.
/// </summary>
internal sealed class MemberChangeHandler(
    GroupTable table,
    SubscriptionList subscriptions,
    OutgoingItemQueue outgoing,
    LongMessageTracker longMessages,
    StateTransfers stateTransfers,
    GroupQuorumTracker quorum,
    GroupSenders senders)
{
    /// <summary>
    /// Handles a client's request to join, its admission, or the announcement of an existing member in a merge
    /// (<c>Present</c>). An announced member is added without any check.
    /// </summary>
    public void OnJoined(GroupItem item, View view, Effects effects)
    {
        // The joining client's subscription, if that client is on this node.
        var localJoiner = subscriptions.Find(item.Group, item.From);
        Invariant.That(view.Contains(item.From.Node) && localJoiner is not { IsMember: false });
        if (item.Kind != GroupItemKind.Present && table.RulesOf(item.Group) is { } rules)
        {
            if (item.Rules != default && item.Rules != rules)
            {
                if (localJoiner is not null) EndSubscription(localJoiner, GroupOutcome.OtherRules, effects);
                return;
            }

            if (rules.AsksMembers && item.Kind == GroupItemKind.Joined)
            {
                if (localJoiner is { HasMemberList: false })
                    localJoiner.MembersAskedToAdmit = [.. table.MembersOf(item.Group).Keys];
                foreach (var subscription in subscriptions.GetByGroup(item.Group))
                    subscription.ReportJoinRequest(item, effects);
                return;
            }

            item = item with { Rules = rules };
        }
        else if (item.Kind != GroupItemKind.Present && !quorum.HasRoomFor(item.Rules))
        {
            if (localJoiner is not null) EndSubscription(localJoiner, GroupOutcome.Full, effects);
            return;
        }

        // If no member has the state, the joiner starts it. It cannot do so during a long message, because it will miss
        // that message while the members that wait for the state receive it.
        var startsState = item.State == MemberState.Wanted
            && item.Kind != GroupItemKind.Present
            && table.FindStateDonor(item.Group) is null
            && !longMessages.Unfinished.Any(message => message.Group == item.Group);
        var state = startsState ? MemberState.Kept : item.State;
        var member = new MemberEntry(item.Content, item.Rules, state, item.To, item.About, item.Process);
        if (!table.TryAdd(item.Group, item.From, member)) return;
        effects.Raise(new GroupSizeChanged(item.Group, table.MembersOf(item.Group).Count));
        var wasThere = item.Kind == GroupItemKind.Present;
        foreach (var subscription in subscriptions.GetByGroup(item.Group))
            if (subscription != localJoiner || subscription.HasMemberList)
                subscription.ReportJoined(view.Id.Packed, item.From, member, wasThere, effects);

        // A client of this node that has just joined gets the member list, the quorum, and later the group's state.
        if (localJoiner is not { HasMemberList: false }) return;
        localJoiner.IsAdmissionPending = false;
        localJoiner.ReportMemberList(view, table.MembersOf(item.Group), effects);
        if (quorum.IsQuorate(item.Group) is { } isQuorate) localJoiner.Send(new GroupQuorumTold(isQuorate), effects);
        if (member.State != MemberState.Wanted) return;
        localJoiner.Send(new GroupStateTold(GroupStateStep.Coming, Member: default, Content: default), effects);
        stateTransfers.OnJoined(localJoiner);
    }

    /// <summary>Handles a member's decision to admit or refuse a client of this node that wants to join.</summary>
    public void OnAdmissionDecided(GroupItem item, Effects effects)
    {
        if (subscriptions.Find(item.Group, item.To) is not { MembersAskedToAdmit: not null } subscription) return;
        Invariant.That(subscription is { IsMember: true, HasMemberList: false });
        // Only the first answer counts, because a later refusal would leave a member without a client.
        subscription.MembersAskedToAdmit = null;
        subscription.IsAdmissionPending = item.Kind == GroupItemKind.Allowed;
        if (item.Kind == GroupItemKind.Refused) EndSubscription(subscription, GroupOutcome.Refused, effects);
        else outgoing.Add(subscription.CreateJoinItem(GroupItemKind.Admitted));
    }

    /// <summary>
    /// Handles a client that has left, died or been expelled, and abandons its unfinished message. An item of the kind
    /// <c>Abandoned</c> ends only the message, and the client stays a member.
    /// </summary>
    public void OnMemberGone(GroupItem item, ulong view, Effects effects)
    {
        Invariant.That(item.Kind is GroupItemKind.Left or GroupItemKind.Died or GroupItemKind.Expelled
            or GroupItemKind.Abandoned);
        var (gone, reason) = item.Kind switch
        {
            GroupItemKind.Expelled => (item.To, GoneReason.Expelled),
            GroupItemKind.Died => (item.From, GoneReason.Died),
            _ => (item.From, GoneReason.Left),
        };
        if (longMessages.Abandon(item.Group, gone, effects)) stateTransfers.RequestMissingStates(item.Group);
        if (item.Kind == GroupItemKind.Abandoned || !table.Remove(item.Group, gone)) return;
        ReportGone(item.Group, [new MemberGone(gone, reason)], view, effects);
        if (subscriptions.Find(item.Group, gone) is { } expelled)
            EndSubscription(expelled, GroupOutcome.Expelled, effects);
    }

    /// <summary>
    /// Expels the members whose rules lost when partitions merged, because a group keeps one set of rules.
    /// </summary>
    public void ExpelAfterMerge(string group, IReadOnlyList<ProgramCall> gone, ulong view, Effects effects)
    {
        Invariant.That(table.MembersOf(group).Count > 0);
        foreach (var member in gone)
        {
            longMessages.Abandon(group, member, effects);
            if (subscriptions.Find(group, member) is { } subscription)
                EndSubscription(subscription, GroupOutcome.OtherRules, effects);
        }

        // Clients that were let in ask again, because the member that has decided may be gone.
        var expelledIds = new SortedSet<ProgramCall>(gone);
        outgoing.DropUnsent(
            item => item.Group == group && (expelledIds.Contains(item.From) || item.Kind == GroupItemKind.Admitted),
            effects);
        foreach (var subscription in subscriptions.GetByGroup(group))
            if (subscription.IsAdmissionPending)
                RepeatJoinRequest(subscription);
        MemberGone[] expelled = [.. gone.Select(member => new MemberGone(member, GoneReason.Expelled))];
        if (expelled.Length > 0) ReportGone(group, expelled, view, effects);
    }

    /// <summary>Reports removed members to this node's clients, and repeats requests that depended on them.</summary>
    public void ReportGone(string group, MemberGone[] gone, ulong view, Effects effects)
    {
        Invariant.That(gone.Length > 0 && !table.MembersOf(group).ContainsKey(gone[0].Id));
        foreach (var part in gone.Chunk(GroupChanged.MaxMembers))
        foreach (var subscription in subscriptions.GetByGroup(group))
            subscription.Send(new GroupChanged(view, Joined: [], part), effects);
        effects.Raise(new GroupSizeChanged(group, table.MembersOf(group).Count));
        stateTransfers.RequestMissingStates(group);
        // Repeat a request to join if all the members that were asked to admit the client are gone.
        foreach (var subscription in subscriptions.GetByGroup(group))
            if (subscription.MembersAskedToAdmit?.Any(table.MembersOf(group).ContainsKey) == false)
                RepeatJoinRequest(subscription);
    }

    /// <summary>
    /// Repeats a client's request to join. Answers are ignored until the request is ordered, so that a client has only
    /// one request in flight.
    /// </summary>
    public void RepeatJoinRequest(GroupSubscription subscription)
    {
        Invariant.That(subscription is { IsMember: true, HasMemberList: false });
        subscription.MembersAskedToAdmit = null;
        subscription.IsAdmissionPending = false;
        outgoing.Add(subscription.CreateJoinItem(GroupItemKind.Joined));
    }

    /// <summary>Refuses a client's join, or removes the client from its group, and ends its call.</summary>
    private void EndSubscription(GroupSubscription subscription, GroupOutcome reason, Effects effects)
    {
        Invariant.That(subscriptions.Find(subscription.Call) == subscription);
        senders.AbandonLongMessage(subscription, refusal: null);
        subscription.ReportRemoval(reason, effects);
        subscriptions.Remove(subscription);
    }
}
