using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Validates the requests of this node's clients to send to a process group, and queues them as items of the total
/// order (paper 4.3.3). A long message is limited in both size and time, because every receiver buffers its parts, and
/// new members wait for its end.
/// </summary>
/// <remarks>
/// A client's connection to a group is called a subscription. A client sends a long message in parts, over several
/// requests, and its subscription tracks the unfinished message:
/// <list type="number">
/// <item><see cref="Send"/> queues each part, and starts a timer.</item>
/// <item><see cref="OnLongMessageTimer"/> abandons the message if the client stops sending.</item>
/// <item>After a part is refused or the message is abandoned, its further parts are refused too.</item>
/// </list>
/// </remarks>
internal sealed class GroupSenders(
    GroupTable table, SubscriptionList subscriptions, OutgoingItemQueue outgoing, GroupQuorumTracker quorum)
{
    /// <summary>
    /// A client counts as hung if all its requests are answered and it sends no further part for this long.
    /// </summary>
    public static readonly TimeSpan LongMessageTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Queues one item for each message of the request, or refuses the request.</summary>
    public void Send(SayInGroup request, PendingSend pendingSend, Effects effects)
    {
        Invariant.That(pendingSend.Outcome is null && pendingSend.RemainingMessages == request.Messages.Count);
        // The subscription is null if the client sends without having joined the group or listening to it.
        var subscription = subscriptions.Find(request.Group, request.Member, request.Call);
        // A client may send before its join has created the group. The group has no quorum until then.
        var rules = table.RulesOf(request.Group) ?? subscription?.Rules ?? default;
        // IsPrimaryOnly is the rule that every message of the group needs quorum.
        pendingSend.NeedsQuorum |= rules.IsPrimaryOnly;
        var quorumCheck = CheckQuorum(request.Group, rules, pendingSend.NeedsQuorum);
        var refusalOrNull = FindSendRefusal(request, subscription);
        // A null check result means that the message needs quorum, and the group has none.
        if (refusalOrNull is null && quorumCheck is null) refusalOrNull = GroupOutcome.NoQuorum;
        if (refusalOrNull is { } refusal)
        {
            // If further parts of a long message will come, they get the same refusal.
            if (subscription is not null) AbandonLongMessage(subscription, request.IsPart ? refusal : null);
            pendingSend.Complete(refusal, effects);
            return;
        }

        var from = subscription?.Id ?? outgoing.CreateClientId();
        // HasMemberList means that the client's join is complete. The receivers then already know its process, so its
        // items omit the process.
        var isKnownMember = subscription is { IsMember: true, HasMemberList: true };
        var process = isKnownMember ? null : subscription?.Process ?? request.Process;
        for (var i = 0; i < request.Messages.Count; i++)
        {
            var content = request.Messages[i];
            var continuesLongMessage = subscription is { IsSendingLongMessage: true };
            // IsPart means that more of the message follows, which is possible only for a request's last message.
            var hasMoreParts = request.IsPart && i == request.Messages.Count - 1;
            var item = new GroupItem(
                GroupItemKind.Said,
                request.Group,
                from,
                Number: 0,
                content,
                request.IsSafe,
                hasMoreParts,
                IsRest: continuesLongMessage,
                Process: process,
                Quorum: quorumCheck.GetValueOrDefault());
            outgoing.Add(item, pendingSend);
            if (subscription is null) continue;
            var bytesSoFar = (subscription.UnfinishedMessage?.Bytes ?? 0) + content.Bytes.Length;
            subscription.UnfinishedMessage = hasMoreParts ? (pendingSend, bytesSoFar) : null;
        }

        Invariant.That(request.IsPart == subscription is { IsSendingLongMessage: true });
        // Start the timer that watches an unfinished long message, unless it is already running.
        if (subscription is not { IsSendingLongMessage: true, HasLongMessageTimer: false }) return;
        subscription.HasLongMessageTimer = true;
        effects.After(LongMessageTimeout, new RestDue(subscription.Group, subscription.Id, Answered: null));
    }

    /// <summary>Handles a member's action other than sending a message.</summary>
    public void SubmitAction(ActInGroup request, Effects effects)
    {
        var subscription = subscriptions.Find(request.Group, request.Member, request.Call);
        if (subscription is not { HasMemberList: true, IsMember: true } || !GroupRequestValidator.IsValid(request))
        {
            var refusal = GroupRequestValidator.IsValid(request) ? GroupOutcome.NoMember : GroupOutcome.Invalid;
            effects.Answer(request.Call, new SaidInGroup(refusal));
            return;
        }

        var rules = table.RulesOf(request.Group) ?? default;
        // Of all actions, only a reply needs quorum, and only in a group whose messages need it.
        var needsQuorum = request.Kind == GroupItemKind.Replied && rules.IsPrimaryOnly;
        var quorumCheck = CheckQuorum(request.Group, rules, needsQuorum);
        // State transfer ignores flow control: a new member would wait forever if a part of the state were refused.
        var isBusy = outgoing.IsFull && request.Kind != GroupItemKind.StateGiven;
        if (quorumCheck is null || isBusy)
        {
            effects.Answer(
                request.Call, new SaidInGroup(quorumCheck is null ? GroupOutcome.NoQuorum : GroupOutcome.Busy));
            return;
        }

        // The action Changed replaces the text with which the member describes itself.
        if (request.Kind == GroupItemKind.Changed) subscription.Text = request.Content;
        var item = new GroupItem(
            request.Kind,
            request.Group,
            subscription.Id,
            Number: 0,
            request.Content,
            IsPart: request.IsPart,
            To: request.To,
            About: request.About,
            Quorum: quorumCheck.Value);
        outgoing.Add(item, new PendingSend(request.Call, messageCount: 1, needsQuorum));
    }

    /// <summary>
    /// Checks a message against the group's rules again at delivery, where all nodes have the same table. The rules may
    /// have changed while the message waited, for example when partitions merged.
    /// </summary>
    /// <returns>Why the message is not delivered; null if it is.</returns>
    public GroupOutcome? FindDeliveryRefusal(GroupItem item)
    {
        Invariant.That(item.IsMessage);
        // Without rules the group has no members in this partition. Its quorum may be in another partition, so a
        // message that needs quorum is refused.
        if (table.RulesOf(item.Group) is not { } rules)
            return item.Quorum == QuorumCheck.None ? null : GroupOutcome.NoQuorum;
        if (rules.IsClosed && !table.MembersOf(item.Group).ContainsKey(item.From)) return GroupOutcome.NoMember;
        // NoRule means that the sender demanded quorum, but its node knew of no quorum rule, and so checked nothing.
        // If the group has a rule by now, such a message is refused.
        var needsQuorum = rules.Quorum != GroupQuorumRule.None
            && (rules.IsPrimaryOnly || item.Quorum == QuorumCheck.NoRule);
        return needsQuorum && item.Quorum != QuorumCheck.Passed ? GroupOutcome.NoQuorum : null;
    }

    /// <summary>
    /// Abandons a long message if its latest part was already answered at the previous check, and no further part has
    /// come since.
    /// </summary>
    public void OnLongMessageTimer(RestDue timer, Effects effects)
    {
        if (subscriptions.Find(timer.Group, timer.Subscription) is not { } subscription) return;
        Invariant.That(subscription.HasLongMessageTimer);
        // The request with the latest part, if it has been answered. Until then the client is waiting, and not hung.
        ClientCall? answeredCall =
            subscription.UnfinishedMessage?.Last is { Outcome: not null } latestPart ? latestPart.Call : null;
        var isClientHung = answeredCall is not null && answeredCall == timer.Answered;
        if (isClientHung) AbandonLongMessage(subscription, GroupOutcome.TimedOut);
        subscription.HasLongMessageTimer = subscription.IsSendingLongMessage;
        if (subscription.HasLongMessageTimer) effects.After(LongMessageTimeout, timer with { Answered = answeredCall });
    }

    /// <summary>Ends the long message of a client, if there is one, so that no client receives it.</summary>
    /// <param name="refusal">The answer to its further parts; null if none will come.</param>
    public void AbandonLongMessage(GroupSubscription subscription, GroupOutcome? refusal)
    {
        Invariant.That(refusal != GroupOutcome.Done);
        if (subscription.IsSendingLongMessage)
            outgoing.Add(new GroupItem(
                GroupItemKind.Abandoned, subscription.Group, subscription.Id, Number: 0, Content: default));
        subscription.UnfinishedMessage = null;
        subscription.LongMessageRefusal = refusal;
    }

    /// <summary>
    /// Returns the result of the quorum check that the item carries to all nodes. Returns null if the message needs
    /// quorum and the group has none.
    /// </summary>
    private QuorumCheck? CheckQuorum(string group, GroupRules rules, bool needsQuorum)
    {
        if (!needsQuorum) return QuorumCheck.None;
        if (rules.Quorum == GroupQuorumRule.None) return QuorumCheck.NoRule;
        return quorum.IsQuorate(group) == true ? QuorumCheck.Passed : null;
    }

    /// <summary>Returns the reason for refusing a send request, apart from a lack of quorum; null for none.</summary>
    private GroupOutcome? FindSendRefusal(SayInGroup request, GroupSubscription? subscription)
    {
        Invariant.That(subscription is not { IsSendingLongMessage: true, LongMessageRefusal: not null });
        if (subscription?.LongMessageRefusal is { } refusal) return refusal;
        // The previous part failed after it was accepted, so no client will receive this message.
        if (subscription?.UnfinishedMessage?.Last.Outcome is { } previousPartOutcome and not GroupOutcome.Done)
            return previousPartOutcome;
        // Every part of a long message needs an open subscription. A request with a nonzero Member claims to have one,
        // and may carry the last part, so it is refused too if the subscription is gone.
        var lacksSubscription = subscription is null && (request.IsPart || request.Member > 0);
        if (request.Group == "" || request.Messages.Count == 0 || lacksSubscription) return GroupOutcome.Invalid;
        var hasIdempotencyKey = request.Once != "";
        var belongsToLongMessage = request.IsPart || subscription is { IsSendingLongMessage: true };
        if (hasIdempotencyKey && belongsToLongMessage) return GroupOutcome.Invalid;
        // The rest of a long message ignores flow control, and is limited only by its total length.
        if (subscription?.UnfinishedMessage?.Bytes is { } unfinishedBytes)
            return unfinishedBytes + request.Messages[0].Bytes.Length > SayInGroup.MaxLength
                ? GroupOutcome.Invalid
                : null;
        if (outgoing.IsFull) return GroupOutcome.Busy;
        if (table.RulesOf(request.Group) is not { IsClosed: true } rules) return null;
        return MaySendToClosedGroup(subscription, rules) ? null : GroupOutcome.NoMember;
    }

    /// <summary>Whether a client may send to a closed group, which accepts messages only from its members.</summary>
    private static bool MaySendToClosedGroup(GroupSubscription? subscription, GroupRules rules)
    {
        if (subscription is not { IsMember: true }) return false;
        if (subscription.HasMemberList) return true;

        // The join is not delivered yet. A message may follow it at once, unless the join can fail: because the members
        // must admit the client, or because the client has named other rules. Default rules accept those of the group.
        var hasMatchingRules = subscription.Rules == default || subscription.Rules == rules;
        return !rules.AsksMembers && hasMatchingRules;
    }
}

/// <summary>The timer for checking that a client is still sending its long message.</summary>
/// <param name="Answered">The request with the latest part, if that had been answered when the timer was set.</param>
internal sealed record RestDue(string Group, ProgramCall Subscription, ClientCall? Answered) : Alarm;
