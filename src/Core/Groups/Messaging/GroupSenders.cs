using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Validates the send requests of this node's clients, and turns them into items (paper 4.3.3). A long message is
/// limited in both size and time, because every receiver buffers its parts, and new members wait for its end.
/// </summary>
internal sealed class GroupSenders(GroupTable table, SubscriptionList subscriptions, OwnItems own, QuorumRules quorum)
{
    /// <summary>
    /// A client counts as hung if all its requests are answered and it sends no further part for this long.
    /// </summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <summary>Queues one item for each message of the request, or refuses the request.</summary>
    public void Send(SayInGroup say, PendingSend speech, Effects effects)
    {
        Invariant.That(speech.Outcome is null && speech.Left == say.Messages.Count);
        var subscription = subscriptions.Find(say.Group, say.Member, say.Call);
        // A client may send before its join has created the group. The group has no quorum until then.
        var rules = table.RulesOf(say.Group) ?? subscription?.Rules ?? default;
        speech.NeedsQuorum |= rules.IsPrimaryOnly;
        var check = Check(say.Group, rules, speech.NeedsQuorum);
        var reason = WhyNot(say, subscription);
        if (reason is null && check is null) reason = GroupOutcome.NoQuorum;
        if (reason is { } refusal)
        {
            if (subscription is not null) Abandon(subscription, say.IsPart ? refusal : null);
            speech.End(refusal, effects);
            return;
        }

        var from = subscription?.Id ?? own.NextCall();
        // The receivers already know the process of a member.
        var process = subscription is { IsMember: true, IsIn: true } ? null : subscription?.Process ?? say.Process;
        for (var i = 0; i < say.Messages.Count; i++)
        {
            var content = say.Messages[i];
            var isRest = subscription is { IsWithinMessage: true };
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
            if (subscription is null) continue;
            var bytesSoFar = (subscription.Unfinished?.Bytes ?? 0) + content.Bytes.Length;
            subscription.Unfinished = isPart ? (speech, bytesSoFar) : null;
        }

        Invariant.That(say.IsPart == subscription is { IsWithinMessage: true });
        // Start the timer that watches an unfinished long message, unless it is already running.
        if (subscription is not { IsWithinMessage: true, IsWatched: false }) return;
        subscription.IsWatched = true;
        effects.After(Timeout, new RestDue(subscription.Group, subscription.Id, Answered: null));
    }

    /// <summary>Handles a member's action other than sending a message.</summary>
    public void Act(ActInGroup act, Effects effects)
    {
        var subscription = subscriptions.Find(act.Group, act.Member, act.Call);
        if (subscription is not { IsIn: true, IsMember: true } || !GroupRequestRules.IsValid(act))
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

        if (act.Kind == GroupItemKind.Changed) subscription.Text = act.Content;
        var item = new GroupItem(
            act.Kind,
            act.Group,
            subscription.Id,
            Number: 0,
            act.Content,
            IsPart: act.IsPart,
            To: act.To,
            About: act.About,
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

    /// <summary>
    /// Abandons a long message if its latest part was already answered at the previous check, and no further part has
    /// come since.
    /// </summary>
    public void OnRestDue(RestDue due, Effects effects)
    {
        if (subscriptions.Find(due.Group, due.Subscription) is not { } subscription) return;
        Invariant.That(subscription.IsWatched);
        ClientCall? answered = subscription.Unfinished?.Last is { Outcome: not null } last ? last.Call : null;
        if (answered is not null && answered == due.Answered) Abandon(subscription, GroupOutcome.TimedOut);
        subscription.IsWatched = subscription.IsWithinMessage;
        if (subscription.IsWatched) effects.After(Timeout, due with { Answered = answered });
    }

    /// <summary>Ends the long message of a client, if there is one, so that no client receives it.</summary>
    /// <param name="refusal">The answer to its further parts; null if none will come.</param>
    public void Abandon(GroupSubscription subscription, GroupOutcome? refusal)
    {
        Invariant.That(refusal != GroupOutcome.Done);
        if (subscription.IsWithinMessage)
            own.Add(new GroupItem(
                GroupItemKind.Abandoned, subscription.Group, subscription.Id, Number: 0, Content: default));
        subscription.Unfinished = null;
        subscription.Refusal = refusal;
    }

    /// <summary>
    /// Returns the result of the quorum check that the item carries to all nodes. Returns null if the message needs
    /// quorum and the group has none.
    /// </summary>
    private QuorumCheck? Check(string group, GroupRules rules, bool needsQuorum)
    {
        if (!needsQuorum) return QuorumCheck.None;
        if (rules.Quorum == GroupQuorumRule.None) return QuorumCheck.NoRule;
        return quorum.IsQuorate(group) == true ? QuorumCheck.Passed : null;
    }

    /// <summary>Returns the reason for refusing a send request, apart from a lack of quorum; null for none.</summary>
    private GroupOutcome? WhyNot(SayInGroup say, GroupSubscription? subscription)
    {
        Invariant.That(subscription is not { IsWithinMessage: true, Refusal: not null });
        if (subscription?.Refusal is { } refusal) return refusal;
        // The previous part failed after it was accepted, so no client will receive this message.
        if (subscription?.Unfinished?.Last.Outcome is { } failed and not GroupOutcome.Done) return failed;
        // Both need an open subscription: a part, and a request that names a call, which may carry the last part.
        var lacksSubscription = subscription is null && (say.IsPart || say.Member > 0);
        if (say.Group == "" || say.Messages.Count == 0 || lacksSubscription) return GroupOutcome.Invalid;
        if (say.Once != "" && (say.IsPart || subscription is { IsWithinMessage: true })) return GroupOutcome.Invalid;
        // The rest of a long message ignores flow control, and is limited only by its total length.
        if (subscription?.Unfinished?.Bytes is { } unfinishedBytes)
            return unfinishedBytes + say.Messages[0].Bytes.Length > SayInGroup.MaxLength ? GroupOutcome.Invalid : null;
        if (own.IsFull) return GroupOutcome.Busy;
        if (table.RulesOf(say.Group) is not { IsClosed: true } rules) return null;
        // The group is closed, so only members may send. A message may follow its join at once, unless that join can
        // fail.
        if (subscription is not { IsMember: true }) return GroupOutcome.NoMember;
        if (subscription.IsIn) return null;
        var hasMatchingRules = subscription.Rules == default || subscription.Rules == rules;
        return !rules.AsksMembers && hasMatchingRules ? null : GroupOutcome.NoMember;
    }
}

/// <summary>The timer for checking that a client is still sending its long message.</summary>
/// <param name="Answered">The request with the latest part, if that had been answered when the timer was set.</param>
internal sealed record RestDue(string Group, ProgramCall Subscription, ClientCall? Answered) : Alarm;
