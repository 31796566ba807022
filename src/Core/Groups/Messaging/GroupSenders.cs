using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Validates the send requests of this node's clients, and turns them into items (paper 4.3.3). A long message is
/// limited in both size and time, because every receiver buffers its parts, and new members wait for its end.
/// </summary>
internal sealed class GroupSenders(GroupTable table, SeatList seats, OwnItems own, QuorumRules quorum)
{
    /// <summary>
    /// A client counts as hung if all its requests are answered and it sends no further part for this long.
    /// </summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    public void Send(SayInGroup say, PendingSend speech, Effects effects)
    {
        Invariant.That(speech.Outcome is null && speech.Left == say.Messages.Count);
        var seat = seats.Find(say.Group, say.Member, say.Call);
        // A client may send before its join has created the group. The group has no quorum until then.
        var rules = table.RulesOf(say.Group) ?? seat?.Rules ?? default;
        speech.NeedsQuorum |= rules.IsPrimaryOnly;
        var check = Check(say.Group, rules, speech.NeedsQuorum);
        if ((WhyNot(say, seat) ?? (check is null ? GroupOutcome.NoQuorum : null)) is { } refusal)
        {
            if (seat is not null) Abandon(seat, say.IsPart ? refusal : null);
            speech.End(refusal, effects);
            return;
        }

        var from = seat?.Id ?? own.NextCall();
        // The receivers already know the process of a member.
        var process = seat is { IsMember: true, IsIn: true } ? null : seat?.Process ?? say.Process;
        for (var i = 0; i < say.Messages.Count; i++)
        {
            var content = say.Messages[i];
            var isRest = seat is { IsWithinMessage: true };
            var isPart = say.IsPart && i == say.Messages.Count - 1;
            var item = new GroupItem(
                GroupItemKind.Said,
                say.Group,
                from,
                Number: 0,
                content,
                say.IsSafe,
                isPart,
                IsRest: isRest,
                Process: process,
                Quorum: check.GetValueOrDefault());
            own.Add(item, speech);
            seat?.Unfinished = isPart ? (speech, (seat.Unfinished?.Bytes ?? 0) + content.Bytes.Length) : null;
        }

        Invariant.That(say.IsPart == seat is { IsWithinMessage: true });
        if (seat is not { IsWithinMessage: true, IsWatched: false }) return;
        seat.IsWatched = true;
        effects.After(Timeout, new RestDue(seat.Group, seat.Id, Answered: null));
    }

    /// <summary>Handles a member's action other than sending a message.</summary>
    public void Act(ActInGroup act, Effects effects)
    {
        var seat = seats.Find(act.Group, act.Member, act.Call);
        if (seat is not { IsIn: true, IsMember: true } || !GroupRequestRules.IsValid(act))
        {
            var refusal = GroupRequestRules.IsValid(act) ? GroupOutcome.NoMember : GroupOutcome.Invalid;
            effects.Answer(act.Call, new SaidInGroup(refusal));
            return;
        }

        var rules = table.RulesOf(act.Group) ?? default;
        var needsQuorum = act.Kind == GroupItemKind.Replied && rules.IsPrimaryOnly;
        var check = Check(act.Group, rules, needsQuorum);
        // State transfer ignores flow control: a new member would wait forever if a part of the state were refused.
        if (check is null || (own.IsFull && act.Kind != GroupItemKind.StateGiven))
        {
            effects.Answer(act.Call, new SaidInGroup(check is null ? GroupOutcome.NoQuorum : GroupOutcome.Busy));
            return;
        }

        if (act.Kind == GroupItemKind.Changed) seat.Text = act.Content;
        var item = new GroupItem(
            act.Kind, act.Group, seat.Id, Number: 0, act.Content, IsPart: act.IsPart, To: act.To, About: act.About,
            Quorum: check.Value);
        own.Add(item, new PendingSend(act.Call, messages: 1, needsQuorum));
    }

    /// <summary>
    /// Checks a message against the group's rules again at delivery, where all nodes have the same table. The rules may
    /// have changed while the message waited, for example when partitions merged.
    /// </summary>
    /// <returns>Why the message is not delivered; null if it is.</returns>
    public GroupOutcome? WhyNotDelivered(GroupItem item)
    {
        Invariant.That(item.IsMessage);
        // A group without members in this partition may have its quorum in another one.
        if (table.RulesOf(item.Group) is not { } rules)
            return item.Quorum == QuorumCheck.None ? null : GroupOutcome.NoQuorum;
        if (rules.IsClosed && !table.MembersOf(item.Group).ContainsKey(item.From)) return GroupOutcome.NoMember;
        var needsQuorum = rules.Quorum != GroupQuorumRule.None
            && (rules.IsPrimaryOnly || item.Quorum == QuorumCheck.NoRule);
        return needsQuorum && item.Quorum != QuorumCheck.Passed ? GroupOutcome.NoQuorum : null;
    }

    public void OnRestDue(RestDue due, Effects effects)
    {
        if (seats.Find(due.Group, due.Seat) is not { } seat) return;
        Invariant.That(seat.IsWatched);
        ClientCall? answered = seat.Unfinished?.Last is { Outcome: not null } last ? last.Call : null;
        if (answered is not null && answered == due.Answered) Abandon(seat, GroupOutcome.TimedOut);
        seat.IsWatched = seat.IsWithinMessage;
        if (seat.IsWatched) effects.After(Timeout, due with { Answered = answered });
    }

    /// <summary>Ends the long message of a client, if there is one, so that no client receives it.</summary>
    /// <param name="refusal">The answer to its further parts; null if none will come.</param>
    public void Abandon(GroupSeat seat, GroupOutcome? refusal)
    {
        Invariant.That(refusal != GroupOutcome.Done);
        if (seat.IsWithinMessage)
            own.Add(new GroupItem(GroupItemKind.Abandoned, seat.Group, seat.Id, Number: 0, Content: default));
        seat.Unfinished = null;
        seat.Refusal = refusal;
    }

    /// <returns>Null if the message needs quorum, and the group has none.</returns>
    private QuorumCheck? Check(string group, GroupRules rules, bool needsQuorum) =>
        !needsQuorum ? QuorumCheck.None
        : rules.Quorum == GroupQuorumRule.None ? QuorumCheck.NoRule
        : quorum.IsQuorate(group) == true ? QuorumCheck.Passed : null;

    private GroupOutcome? WhyNot(SayInGroup say, GroupSeat? seat)
    {
        Invariant.That(seat is not { IsWithinMessage: true, Refusal: not null });
        if (seat?.Refusal is { } refusal) return refusal;
        // The previous part failed after it was accepted, so no client will receive this message.
        if (seat?.Unfinished?.Last.Outcome is { } failed and not GroupOutcome.Done) return failed;
        var lacksSeat = seat is null && (say.IsPart || say.Member > 0); // It may be the last part of a long message.
        if (say.Group == "" || say.Messages.Count == 0 || lacksSeat) return GroupOutcome.Invalid;
        if (say.Once != "" && (say.IsPart || seat is { IsWithinMessage: true })) return GroupOutcome.Invalid;
        if (seat?.Unfinished?.Bytes is { } unfinishedBytes)
            return unfinishedBytes + say.Messages[0].Bytes.Length > SayInGroup.MaxLength ? GroupOutcome.Invalid : null;
        if (own.IsFull) return GroupOutcome.Busy;
        if (table.RulesOf(say.Group) is not { IsClosed: true } rules) return null;
        // A message may follow its join at once, unless that join can fail.
        var isMember = seat is { IsMember: true }
            && (seat.IsIn || (!rules.AsksMembers && (seat.Rules == default || seat.Rules == rules)));
        return isMember ? null : GroupOutcome.NoMember;
    }
}

/// <summary>The timer for checking that a client is still sending its long message.</summary>
/// <param name="Answered">The request with the latest part, if that had been answered when the timer was set.</param>
internal sealed record RestDue(string Group, ProgramCall Seat, ClientCall? Answered) : Alarm;
