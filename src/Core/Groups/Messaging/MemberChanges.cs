using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Applies the joins and leaves of process groups (paper 4.3.1) to the group table, and reports each change to the
/// clients on this node.
/// </summary>
internal sealed class MemberChanges(
    GroupTable table,
    SubscriptionList subscriptions,
    OwnItems own,
    LongMessages messages,
    StateTransfers states,
    QuorumRules quorum,
    GroupSenders speakers)
{
    /// <summary>
    /// Handles a client's request to join, its admission, or the announcement of an existing member in a merge
    /// (<c>Present</c>). An announced member is added without any check.
    /// </summary>
    public void OnJoined(GroupItem item, View view, Effects effects)
    {
        // The joining client's subscription, if that client is on this node.
        var mine = subscriptions.Find(item.Group, item.From);
        Invariant.That(view.Contains(item.From.Node) && mine is not { IsMember: false });
        if (item.Kind != GroupItemKind.Present && table.RulesOf(item.Group) is { } rules)
        {
            if (item.Rules != default && item.Rules != rules)
            {
                if (mine is not null) Refuse(mine, GroupOutcome.OtherRules, effects);
                return;
            }

            if (rules.AsksMembers && item.Kind == GroupItemKind.Joined)
            {
                if (mine is { IsIn: false }) mine.Deciders = [.. table.MembersOf(item.Group).Keys];
                foreach (var subscription in subscriptions.Of(item.Group)) subscription.ReportAsked(item, effects);
                return;
            }

            item = item with { Rules = rules };
        }
        else if (item.Kind != GroupItemKind.Present && !quorum.HasRoomFor(item.Rules))
        {
            if (mine is not null) Refuse(mine, GroupOutcome.Full, effects);
            return;
        }

        // If no member has the state, the joiner starts it. It cannot do so during a long message, because it will miss
        // that message while the members that wait for the state receive it.
        var isFirst = item.State == MemberState.Wanted
            && item.Kind != GroupItemKind.Present
            && table.KeeperOf(item.Group) is null
            && !messages.Unfinished.Any(each => each.Group == item.Group);
        var state = isFirst ? MemberState.Kept : item.State;
        var member = new MemberEntry(item.Content, item.Rules, state, item.To, item.About, item.Process);
        if (!table.Add(item.Group, item.From, member)) return;
        effects.Raise(new GroupSizeChanged(item.Group, table.MembersOf(item.Group).Count));
        var wasThere = item.Kind == GroupItemKind.Present;
        foreach (var subscription in subscriptions.Of(item.Group))
            if (subscription != mine || subscription.IsIn)
                subscription.ReportJoined(view.Id.Packed, item.From, member, wasThere, effects);

        // A client of this node that has just joined gets the member list, the quorum, and later the group's state.
        if (mine is not { IsIn: false }) return;
        mine.IsAllowed = false;
        mine.ReportAll(view, table.MembersOf(item.Group), effects);
        if (quorum.IsQuorate(item.Group) is { } isQuorate) mine.Send(new GroupQuorumTold(isQuorate), effects);
        if (member.State != MemberState.Wanted) return;
        mine.Send(new GroupStateTold(GroupStateStep.Coming, Member: default, Content: default), effects);
        states.OnJoined(mine);
    }

    /// <summary>Handles a member's decision to admit or refuse a client of this node that wants to join.</summary>
    public void OnAnswered(GroupItem item, Effects effects)
    {
        if (subscriptions.Find(item.Group, item.To) is not { Deciders: not null } subscription) return;
        Invariant.That(subscription is { IsMember: true, IsIn: false });
        // Only the first answer counts, because a later refusal would leave a member without a client.
        subscription.Deciders = null;
        subscription.IsAllowed = item.Kind == GroupItemKind.Allowed;
        if (item.Kind == GroupItemKind.Refused) Refuse(subscription, GroupOutcome.Refused, effects);
        else own.Add(subscription.Joins(GroupItemKind.Admitted));
    }

    /// <summary>
    /// Handles a client that has left, died or been expelled, and abandons its unfinished message. An item of the kind
    /// <c>Abandoned</c> ends only the message, and the client stays a member.
    /// </summary>
    public void OnGone(GroupItem item, ulong view, Effects effects)
    {
        Invariant.That(item.Kind is GroupItemKind.Left or GroupItemKind.Died or GroupItemKind.Expelled
            or GroupItemKind.Abandoned);
        var (gone, reason) = item.Kind switch
        {
            GroupItemKind.Expelled => (item.To, GoneReason.Expelled),
            GroupItemKind.Died => (item.From, GoneReason.Died),
            _ => (item.From, GoneReason.Left),
        };
        if (messages.Abandon(item.Group, gone, effects)) states.Ask(item.Group);
        if (item.Kind == GroupItemKind.Abandoned || !table.Remove(item.Group, gone)) return;
        ReportGone(item.Group, [new MemberGone(gone, reason)], view, effects);
        if (subscriptions.Find(item.Group, gone) is { } expelled) Refuse(expelled, GroupOutcome.Expelled, effects);
    }

    /// <summary>
    /// Expels the members whose rules lost when partitions merged, because a group keeps one set of rules.
    /// </summary>
    public void PutOut(string group, IReadOnlyList<ProgramCall> gone, ulong view, Effects effects)
    {
        Invariant.That(table.MembersOf(group).Count > 0);
        foreach (var member in gone)
        {
            messages.Abandon(group, member, effects);
            if (subscriptions.Find(group, member) is { } subscription)
                Refuse(subscription, GroupOutcome.OtherRules, effects);
        }

        // Clients that were let in ask again, because the member that has decided may be gone.
        var putOut = new SortedSet<ProgramCall>(gone);
        own.Drop(
            item => item.Group == group && (putOut.Contains(item.From) || item.Kind == GroupItemKind.Admitted),
            effects);
        foreach (var subscription in subscriptions.Of(group))
            if (subscription.IsAllowed)
                AskAgain(subscription);
        MemberGone[] expelled = [.. gone.Select(member => new MemberGone(member, GoneReason.Expelled))];
        if (expelled.Length > 0) ReportGone(group, expelled, view, effects);
    }

    /// <summary>Reports removed members to this node's clients, and repeats requests that depended on them.</summary>
    public void ReportGone(string group, MemberGone[] gone, ulong view, Effects effects)
    {
        Invariant.That(gone.Length > 0 && !table.MembersOf(group).ContainsKey(gone[0].Id));
        foreach (var part in gone.Chunk(GroupChanged.MaxMembers))
        foreach (var subscription in subscriptions.Of(group))
            subscription.Send(new GroupChanged(view, Joined: [], part), effects);
        effects.Raise(new GroupSizeChanged(group, table.MembersOf(group).Count));
        states.Ask(group);
        // Repeat a request to join if all the members that were asked to admit the client are gone.
        foreach (var subscription in subscriptions.Of(group))
            if (subscription.Deciders?.Any(table.MembersOf(group).ContainsKey) == false)
                AskAgain(subscription);
    }

    /// <summary>
    /// Repeats a client's request to join. Answers are ignored until the request is ordered, so that a client has only
    /// one request in flight.
    /// </summary>
    public void AskAgain(GroupSubscription subscription)
    {
        Invariant.That(subscription is { IsMember: true, IsIn: false });
        subscription.Deciders = null;
        subscription.IsAllowed = false;
        own.Add(subscription.Joins(GroupItemKind.Joined));
    }

    /// <summary>Refuses a client's join, or removes the client from its group, and ends its call.</summary>
    private void Refuse(GroupSubscription subscription, GroupOutcome why, Effects effects)
    {
        Invariant.That(subscriptions.Find(subscription.Call) == subscription);
        speakers.Abandon(subscription, refusal: null);
        subscription.ReportRemoval(why, effects);
        subscriptions.Remove(subscription);
    }
}
