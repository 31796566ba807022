using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Transfers a group's shared state to a joining client. Virtual synchrony makes the state the same at all members, so
/// the new member asks any one that has it. The request is an item in the total order: the donor sends its state as of
/// that position, and the new member continues from there.
/// </summary>
/// <remarks>
/// A long message spans several positions. A client that joins in the middle of one asks only after that message has
/// ended, so that the state includes what the client has missed.
/// </remarks>
internal sealed class StateTransfers(
    GroupTable table, SubscriptionList subscriptions, OwnItems own, LongMessages messages)
{
    /// <summary>Notes the long messages whose beginning a new member has missed, and requests the state.</summary>
    public void OnJoined(GroupSubscription subscription)
    {
        Invariant.That(subscription is { IsIn: true, IsMember: true, Asked: null });
        foreach (var (group, from) in messages.Unfinished)
            if (group == subscription.Group)
                subscription.Missed.Add(from);
        Ask(subscription.Group);
    }

    /// <summary>
    /// Requests the state for this node's members that lack it, from a new donor if the first one is gone.
    /// </summary>
    public void Ask(string group)
    {
        var members = table.MembersOf(group);
        foreach (var subscription in subscriptions.Of(group))
        {
            if (!members.TryGetValue(subscription.Id, out var member) || member.State != MemberState.Wanted) continue;
            if (subscription.Missed.Count > 0 || messages.IsDivided(group)) continue;
            // A request is still in progress. The default value stands for the request to go on without any donor.
            if (subscription.Asked is { } asked && (asked == default || members.ContainsKey(asked))) continue;
            var keeper = table.KeeperOf(group) ?? default;
            Invariant.That(keeper != subscription.Id);
            subscription.Asked = keeper;
            var kind = keeper == default ? GroupItemKind.StateLost : GroupItemKind.StateWanted;
            own.Add(new GroupItem(kind, group, subscription.Id, Number: 0, Content: default, To: keeper));
        }
    }

    /// <summary>
    /// Handles a delivered request for the state. The donor's client is asked to send its state, and the new member's
    /// client learns that the state will cover everything up to this position.
    /// </summary>
    public void OnWanted(GroupItem item, Effects effects)
    {
        Invariant.That(item.Kind == GroupItemKind.StateWanted && item.To != item.From);
        var members = table.MembersOf(item.Group);
        // Around a partition several requests can be under way, and an earlier one may have been answered.
        if (members.GetValueOrDefault(item.From)?.State != MemberState.Wanted) return;
        var joiner = subscriptions.Find(item.Group, item.From);
        if (!members.ContainsKey(item.To) || messages.IsDivided(item.Group))
        {
            AskAgain(joiner, item.To);
            return;
        }

        table.Change(item.Group, item.From, member => member with { Donor = item.To, Request = item.Number });
        joiner?.Send(new GroupStateTold(GroupStateStep.Begins, item.To, Content: default), effects);
        var donor = subscriptions.Find(item.Group, item.To);
        Invariant.That(donor is null or { IsIn: true }); // Otherwise the donor would miss the request.
        donor?.Send(new GroupStateTold(GroupStateStep.Wanted, item.From, Content: default, item.Number), effects);
    }

    /// <summary>Passes a part of the state to the new member. After the last part, that member has the state.</summary>
    public void OnGiven(GroupItem item, Effects effects)
    {
        Invariant.That(item is { Kind: GroupItemKind.StateGiven, About: > 0 });
        var members = table.MembersOf(item.Group);
        // Ignore the state of an expelled donor, because the other members may have discarded that state.
        if (!members.TryGetValue(item.To, out var member) || !members.ContainsKey(item.From)) return;
        // The answer to an earlier request lacks what was sent between the two.
        if (member.State != MemberState.Wanted || (member.Donor, member.Request) != (item.From, item.About)) return;
        if (!item.IsPart) SetKept(item.Group, item.To);
        var step = item.IsPart ? GroupStateStep.Part : GroupStateStep.Ends;
        subscriptions.Find(item.Group, item.To)?.Send(new GroupStateTold(step, item.From, item.Content), effects);
    }

    /// <summary>
    /// Lets a new member go on without the state, unless a member that has it has appeared since the request.
    /// </summary>
    public void OnLost(GroupItem item, Effects effects)
    {
        Invariant.That(item.Kind == GroupItemKind.StateLost && item.To == default);
        var joiner = subscriptions.Find(item.Group, item.From);
        if (table.KeeperOf(item.Group) is not null)
        {
            AskAgain(joiner, asked: default);
            return;
        }

        SetKept(item.Group, item.From);
        joiner?.Send(new GroupStateTold(GroupStateStep.Lost, Member: default, Content: default), effects);
    }

    private void SetKept(string group, ProgramCall id) =>
        table.Change(group, id, member => member with { State = MemberState.Kept });

    /// <summary>
    /// Repeats a failed request, unless the new member has already asked another donor, because two states would then
    /// mix.
    /// </summary>
    private void AskAgain(GroupSubscription? joiner, ProgramCall asked)
    {
        if (joiner is null || joiner.Asked != asked) return;
        Invariant.That(joiner.IsMember);
        joiner.Asked = null;
        Ask(joiner.Group);
    }
}
