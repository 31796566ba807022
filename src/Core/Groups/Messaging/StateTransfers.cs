using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A client that joins gets the state that the members keep in common (virtual synchrony makes it the same at all of
/// them). The new member asks one that has it. The request has a place in the common order: the other one gives the
/// state that it has at this place, and the new member goes on from there.
/// </summary>
/// <remarks>
/// A long message has several places. If a client joins in the middle of one, it asks only after the end of that
/// message, so that the state holds what it has not received.
/// </remarks>
internal sealed class StateTransfers(GroupTable table, SeatList seats, OwnItems own, LongMessages messages)
{
    public void OnJoined(GroupSeat seat)
    {
        Invariant.That(seat is { IsIn: true, IsMember: true, Asked: null });
        foreach (var (group, from) in messages.Unfinished)
            if (group == seat.Group)
                seat.Missed.Add(from);
        Ask(seat.Group);
    }

    /// <summary>Members of this node that lack the state ask for it, or ask another if the first one is gone.</summary>
    public void Ask(string group)
    {
        var members = table.MembersOf(group);
        foreach (var seat in seats.Of(group))
        {
            if (!members.TryGetValue(seat.Id, out var member) || member.State != MemberState.Wanted) continue;
            if (seat.Missed.Count > 0 || messages.IsDivided(group)) continue;
            if (seat.Asked is { } asked && (asked == default || members.ContainsKey(asked))) continue;
            var keeper = table.KeeperOf(group) ?? default;
            Invariant.That(keeper != seat.Id);
            seat.Asked = keeper;
            var kind = keeper == default ? GroupItemKind.StateLost : GroupItemKind.StateWanted;
            own.Add(new GroupItem(kind, group, seat.Id, 0, default, To: keeper));
        }
    }

    public void OnWanted(GroupItem item, Effects effects)
    {
        Invariant.That(item.Kind == GroupItemKind.StateWanted && item.To != item.From);
        var members = table.MembersOf(item.Group);
        // Around a partition several requests can be under way, and an earlier one may have been answered.
        if (members.GetValueOrDefault(item.From)?.State != MemberState.Wanted) return;
        var joiner = seats.Find(item.Group, item.From);
        if (!members.ContainsKey(item.To) || messages.IsDivided(item.Group))
        {
            AskAgain(joiner, item.To);
            return;
        }

        table.Change(item.Group, item.From, member => member with { Donor = item.To, Request = item.Number });
        joiner?.Send(new GroupStateTold(GroupStateStep.Begins, item.To, default), effects);
        var donor = seats.Find(item.Group, item.To);
        Invariant.That(donor is null or { IsIn: true }); // Else it would not hear that it is asked.
        donor?.Send(new GroupStateTold(GroupStateStep.Wanted, item.From, default, item.Number), effects);
    }

    public void OnGiven(GroupItem item, Effects effects)
    {
        Invariant.That(item is { Kind: GroupItemKind.StateGiven, About: > 0 });
        var members = table.MembersOf(item.Group);
        // A member that was sent away has given what the others may have given up.
        if (!members.TryGetValue(item.To, out var member) || !members.ContainsKey(item.From)) return;
        // The answer to an earlier request lacks what was sent between the two.
        if (member.State != MemberState.Wanted || (member.Donor, member.Request) != (item.From, item.About)) return;
        if (!item.IsPart) SetKept(item.Group, item.To);
        var step = item.IsPart ? GroupStateStep.Part : GroupStateStep.Ends;
        seats.Find(item.Group, item.To)?.Send(new GroupStateTold(step, item.From, item.Content), effects);
    }

    public void OnLost(GroupItem item, Effects effects)
    {
        Invariant.That(item.Kind == GroupItemKind.StateLost && item.To == default);
        var joiner = seats.Find(item.Group, item.From);
        if (table.KeeperOf(item.Group) is not null)
        {
            AskAgain(joiner, default);
            return;
        }

        SetKept(item.Group, item.From);
        joiner?.Send(new GroupStateTold(GroupStateStep.Lost, default, default), effects);
    }

    private void SetKept(string group, ProgramCall id) =>
        table.Change(group, id, member => member with { State = MemberState.Kept });

    /// <summary>It was asked in vain. The new member may have asked another one since: two states would mix.</summary>
    private void AskAgain(GroupSeat? joiner, ProgramCall asked)
    {
        if (joiner is null || joiner.Asked != asked) return;
        Invariant.That(joiner.IsMember);
        joiner.Asked = null;
        Ask(joiner.Group);
    }
}
