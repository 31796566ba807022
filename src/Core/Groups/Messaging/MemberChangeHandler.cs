using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Applies the joins and leaves of process groups (paper 4.3.1) to the group table, and reports each change to the
/// clients on this node.
/// </summary>
/// <remarks>
/// A member here is a client in a group, and a subscription is this node's record of one of its own clients. An item
/// is a group message, which every node handles in the same total order. A client normally joins with one
/// <c>Joined</c> item. If the group's rule <c>AsksMembers</c> is set, a join has three steps:
/// <list type="number">
/// <item>The <c>Joined</c> item only asks the members.</item>
/// <item>The first member to answer sends <c>Allowed</c> or <c>Refused</c>.</item>
/// <item>After <c>Allowed</c>, the client's node sends <c>Admitted</c>, which adds the client.</item>
/// </list>
/// A local client's join is complete once it has the member list.
/// <para>
/// A group can have a shared state. <c>MemberState.Wanted</c> means that a member waits for that state, and
/// <c>MemberState.Kept</c> that it has it. A long message is one that is sent as several items.
/// </para>
/// </remarks>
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
        var isAnnouncement = item.Kind == GroupItemKind.Present;
        // A group has rules only while it has members, so the second branch is for a client that creates the group.
        if (!isAnnouncement && table.RulesOf(item.Group) is { } rules)
        {
            // A client that names no rules accepts those of the group.
            if (item.Rules != default && item.Rules != rules)
            {
                if (localJoiner is not null) EndSubscription(localJoiner, GroupOutcome.OtherRules, effects);
                return;
            }

            // Step 1 of an admission: ask the members, and add nobody yet.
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
        else if (!isAnnouncement && !quorum.HasRoomFor(item.Rules))
        {
            if (localJoiner is not null) EndSubscription(localJoiner, GroupOutcome.Full, effects);
            return;
        }

        var state = !isAnnouncement && BecomesFirstStateHolder(item) ? MemberState.Kept : item.State;
        // An announced member may be waiting for the state. The item then names the member that is to send the state
        // (the donor), and the number of the request for it.
        var member = new MemberEntry(
            item.Content, item.Rules, state, Donor: item.To, StateRequestNumber: item.About, Process: item.Process);
        if (!table.TryAdd(item.Group, item.From, member)) return;
        effects.Raise(new GroupSizeChanged(item.Group, table.MembersOf(item.Group).Count));
        // Skip a local joiner that has no member list yet, because it finds itself in the list that it gets below.
        foreach (var subscription in subscriptions.GetByGroup(item.Group))
            if (subscription != localJoiner || subscription.HasMemberList)
                subscription.ReportJoined(view.Id.Packed, item.From, member, wasThere: isAnnouncement, effects);

        if (localJoiner is { HasMemberList: false }) CompleteLocalJoin(localJoiner, item.Group, member, view, effects);
    }

    /// <summary>
    /// Sends a client of this node that has just joined the member list and the group's quorum, and starts the transfer
    /// of the group's state if the client wants it.
    /// </summary>
    private void CompleteLocalJoin(
        GroupSubscription localJoiner, string group, MemberEntry member, View view, Effects effects)
    {
        localJoiner.IsAdmissionPending = false;
        localJoiner.ReportMemberList(view, table.MembersOf(group), effects);
        if (quorum.IsQuorate(group) is { } isQuorate) localJoiner.Send(new GroupQuorumTold(isQuorate), effects);
        if (member.State != MemberState.Wanted) return;
        localJoiner.Send(new GroupStateTold(GroupStateStep.Coming, Member: default, Content: default), effects);
        stateTransfers.OnJoined(localJoiner);
    }

    /// <summary>
    /// Whether a joiner that wants the group's shared state becomes its first holder, because no member has it. That is
    /// not allowed during a long message: the joiner will miss that message, whereas the members that wait for the
    /// state receive it.
    /// </summary>
    private bool BecomesFirstStateHolder(GroupItem item) =>
        item.State == MemberState.Wanted
        && table.FindStateDonor(item.Group) is null
        && !longMessages.Unfinished.Any(message => message.Group == item.Group);

    /// <summary>Handles a member's decision to admit or refuse a client of this node that wants to join.</summary>
    public void OnAdmissionDecided(GroupItem item, Effects effects)
    {
        if (subscriptions.Find(item.Group, item.To) is not { MembersAskedToAdmit: not null } subscription) return;
        Invariant.That(subscription is { IsMember: true, HasMemberList: false });
        // Only the first answer counts. If a refusal followed an admission, the client's call would end here while the
        // admission still added the client to the group.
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
        var (goneMember, reason) = item.Kind switch
        {
            GroupItemKind.Expelled => (item.To, GoneReason.Expelled),
            GroupItemKind.Died => (item.From, GoneReason.Died),
            _ => (item.From, GoneReason.Left),
        };
        // A request for the group's state may have been waiting for the end of the abandoned message.
        if (longMessages.Abandon(item.Group, goneMember, effects)) stateTransfers.RequestMissingStates(item.Group);
        if (item.Kind == GroupItemKind.Abandoned || !table.Remove(item.Group, goneMember)) return;
        ReportGone(item.Group, [new MemberGone(goneMember, reason)], view, effects);
        // A subscription that still exists belongs to an expelled client, because leaving or dying removes it earlier.
        if (subscriptions.Find(item.Group, goneMember) is { } expelled)
            EndSubscription(expelled, GroupOutcome.Expelled, effects);
    }

    /// <summary>
    /// Expels members after partitions have merged. Each partition may have had the group with different rules. Only
    /// one set of rules is kept, and <paramref name="gone"/> lists the members that had another.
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

        // Drop the unsent items of the expelled members, and all unsent admissions. A client that was let in must ask
        // again, because the member that let it in may be among the expelled ones.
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
        foreach (var chunk in gone.Chunk(GroupChanged.MaxMembers))
        foreach (var subscription in subscriptions.GetByGroup(group))
            subscription.Send(new GroupChanged(view, Joined: [], chunk), effects);
        effects.Raise(new GroupSizeChanged(group, table.MembersOf(group).Count));
        stateTransfers.RequestMissingStates(group);
        // Repeat a request to join if all the members that were asked to admit the client are gone.
        foreach (var subscription in subscriptions.GetByGroup(group))
        {
            if (subscription.MembersAskedToAdmit is not { } askedMembers) continue;
            var isAnyStillMember = askedMembers.Any(table.MembersOf(group).ContainsKey);
            if (!isAnyStillMember) RepeatJoinRequest(subscription);
        }
    }

    /// <summary>
    /// Repeats a client's request to join. The members' answers to the earlier request are ignored until the new one is
    /// ordered, so that a client has only one request in flight.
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
