using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Transfers a group's shared state to a joining client. All members get the same messages in the same order (virtual
/// synchrony), so they have the same state, and the new member can ask any one of them. The request is an item in the
/// total order: the donor sends its state as of that position, and the new member continues from there.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>The new member's node sends <c>StateWanted</c>, which names the donor: a member that has the state.</item>
/// <item>When that item is delivered, the donor's client sends its state in <c>StateGiven</c> items.</item>
/// <item>After the last of them the new member has the state, and can be a donor itself.</item>
/// </list>
/// If no member has the state, the node sends <c>StateLost</c> instead, and the new member goes on without it.
/// <para>
/// A long message is sent as several items. A client that joins in the middle of one asks only after that message has
/// ended, so that the state includes what the client has missed. Nor is the state transferred during a long message
/// that spans a merge, because only one of the former partitions receives that message.
/// </para>
/// </remarks>
internal sealed class StateTransfers(
    GroupTable table, SubscriptionList subscriptions, OutgoingItemQueue outgoing, LongMessageTracker longMessages)
{
    /// <summary>Notes the long messages whose beginning a new member has missed, and requests the state.</summary>
    public void OnJoined(GroupSubscription subscription)
    {
        Invariant.That(subscription is { HasMemberList: true, IsMember: true, RequestedDonor: null });
        foreach (var (group, from) in longMessages.Unfinished)
            if (group == subscription.Group)
                subscription.SendersOfMissedMessages.Add(from);
        RequestMissingStates(subscription.Group);
    }

    /// <summary>
    /// Requests the state for this node's members that lack it, from a new donor if the first one is gone.
    /// </summary>
    public void RequestMissingStates(string group)
    {
        var members = table.MembersOf(group);
        foreach (var subscription in subscriptions.GetByGroup(group))
        {
            // A member is in the state Wanted until it has the group's state, and in the state Kept afterwards.
            var lacksState =
                members.TryGetValue(subscription.Id, out var member) && member.State == MemberState.Wanted;
            if (!lacksState) continue;
            var mustWaitForLongMessage =
                subscription.SendersOfMissedMessages.Count > 0 || longMessages.HasMessageSpanningMerge(group);
            if (mustWaitForLongMessage || IsRequestInProgress(subscription, group)) continue;
            // The default value stands for no donor.
            var donor = table.FindStateDonor(group) ?? default;
            Invariant.That(donor != subscription.Id);
            subscription.RequestedDonor = donor;
            var kind = donor == default ? GroupItemKind.StateLost : GroupItemKind.StateWanted;
            outgoing.Add(new GroupItem(kind, group, subscription.Id, Number: 0, Content: default, To: donor));
        }
    }

    /// <summary>
    /// Whether the client has asked for the state and can still expect a result: either its donor is still a member, or
    /// it has asked to go on without a donor.
    /// </summary>
    private bool IsRequestInProgress(GroupSubscription subscription, string group)
    {
        if (subscription.RequestedDonor is not { } donor) return false;
        var hasAskedWithoutDonor = donor == default;
        return hasAskedWithoutDonor || table.MembersOf(group).ContainsKey(donor);
    }

    /// <summary>
    /// Handles a delivered request for the state. The donor's client is asked to send its state, and the new member's
    /// client learns that the state will cover everything up to this position. The item is from the new member to the
    /// donor, and each of the two has a subscription here only if it is a client of this node.
    /// </summary>
    public void OnStateRequested(GroupItem item, Effects effects)
    {
        Invariant.That(item.Kind == GroupItemKind.StateWanted && item.To != item.From);
        var members = table.MembersOf(item.Group);
        // Around a partition several requests can be under way, and an earlier one may have been answered.
        if (members.GetValueOrDefault(item.From)?.State != MemberState.Wanted) return;
        var joiner = subscriptions.Find(item.Group, item.From);
        if (!members.ContainsKey(item.To) || longMessages.HasMessageSpanningMerge(item.Group))
        {
            // The donor has left, or the transfer must wait for the end of a long message.
            RepeatRequest(joiner, item.To);
            return;
        }

        table.UpdateMember(
            item.Group, item.From, member => member with { Donor = item.To, StateRequestNumber = item.Number });
        joiner?.Send(new GroupStateTold(GroupStateStep.Begins, item.To, Content: default), effects);
        var donor = subscriptions.Find(item.Group, item.To);
        Invariant.That(donor is null or { HasMemberList: true }); // Otherwise the donor would miss the request.
        donor?.Send(new GroupStateTold(GroupStateStep.Wanted, item.From, Content: default, item.Number), effects);
    }

    /// <summary>Passes a part of the state to the new member. After the last part, that member has the state.</summary>
    public void OnStateReceived(GroupItem item, Effects effects)
    {
        Invariant.That(item is { Kind: GroupItemKind.StateGiven, About: > 0 });
        var members = table.MembersOf(item.Group);
        // Ignore the state of an expelled donor, because the other members may have discarded that state.
        if (!members.TryGetValue(item.To, out var member) || !members.ContainsKey(item.From)) return;
        // Accept only the answer to the latest request. The state for an earlier request would lack the messages that
        // were sent between the two requests.
        // About is the number of the request that this item answers.
        var answersLatestRequest = member.Donor == item.From && member.StateRequestNumber == item.About;
        if (member.State != MemberState.Wanted || !answersLatestRequest) return;
        // IsPart means that more parts follow.
        var isLastPart = !item.IsPart;
        if (isLastPart) MarkHasState(item.Group, item.To);
        var step = isLastPart ? GroupStateStep.Ends : GroupStateStep.Part;
        subscriptions.Find(item.Group, item.To)?.Send(new GroupStateTold(step, item.From, item.Content), effects);
    }

    /// <summary>
    /// Lets a new member go on without the state, unless a member that has it has appeared since the request.
    /// </summary>
    public void OnStateLost(GroupItem item, Effects effects)
    {
        Invariant.That(item.Kind == GroupItemKind.StateLost && item.To == default);
        var joiner = subscriptions.Find(item.Group, item.From);
        if (table.FindStateDonor(item.Group) is not null)
        {
            RepeatRequest(joiner, previousDonor: default);
            return;
        }

        MarkHasState(item.Group, item.From);
        joiner?.Send(new GroupStateTold(GroupStateStep.Lost, Member: default, Content: default), effects);
    }

    private void MarkHasState(string group, ProgramCall id) =>
        table.UpdateMember(group, id, member => member with { State = MemberState.Kept });

    /// <summary>
    /// Repeats a failed request. Does nothing if the new member is a client of another node (<paramref name="joiner"/>
    /// is null), or has already asked another donor, because the states from two donors would then mix.
    /// </summary>
    private void RepeatRequest(GroupSubscription? joiner, ProgramCall previousDonor)
    {
        if (joiner is null || joiner.RequestedDonor != previousDonor) return;
        Invariant.That(joiner.IsMember);
        joiner.RequestedDonor = null;
        RequestMissingStates(joiner.Group);
    }
}
