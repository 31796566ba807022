namespace Ocf.Scenarios;

/// <summary>A violation of a group communication rule.</summary>
/// <param name="Line">The line at which the violation shows, or zero if the history has no line numbers.</param>
public sealed record GroupOffence(GroupRule Rule, string Sentence, int Line);

/// <summary>
/// Checks the history of a group against the group communication rules, one entry at a time. To support long histories,
/// it discards a view and its messages once all members have left the view. The entries of each process must be added
/// in order, and a message must be sent before its first delivery.
/// </summary>
/// <param name="except">The rules that are not checked.</param>
public sealed class GroupJudge(params IReadOnlyList<GroupRule> except)
{
    private readonly GroupRule[] _rules = [.. AllRules.Except(except)];
    private readonly Dictionary<string, TrackedProcess> _processes = [];
    private readonly Dictionary<string, TrackedMessage> _messages = [];
    private readonly SortedDictionary<string, TrackedView> _views = new(StringComparer.Ordinal);
    private readonly List<GroupOffence> _offences = [];

    /// <summary>
    /// The rule that a message is delivered in the view in which it was sent. Not all systems guarantee this.
    /// </summary>
    public static GroupRule SendingView => DeliveryRules.SendingView;

    public static IReadOnlyList<GroupRule> AllRules { get; } =
    [
        ViewRules.SelfInclusion, ViewRules.SameMembers, ViewRules.LocalMonotonicity, ViewRules.InitialView,
        ViewRules.TransitionalSet, ViewRules.VirtualSynchrony, DeliveryRules.Integrity, DeliveryRules.NoDuplication,
        DeliveryRules.SameView, DeliveryRules.SendingView, OrderRules.Fifo, OrderRules.Causal, OrderRules.TotalOrder,
        DeliveryRules.SafeDelivery,
    ];

    /// <summary>The rules that are checked.</summary>
    public IReadOnlyList<GroupRule> Rules => _rules;

    /// <summary>The first violation of each rule.</summary>
    public IReadOnlyList<GroupOffence> Offences => _offences;

    public void Add(GroupEntry entry)
    {
        if (!_processes.TryGetValue(entry.Process, out var process))
        {
            process = new TrackedProcess(entry.Process, _processes.Count);
            _processes.Add(entry.Process, process);
        }
        switch (entry)
        {
            case GroupViewEntry viewEntry:
                OnView(process, viewEntry);
                break;
            case GroupSentEntry sent:
                foreach (var rule in _rules) RecordViolation(rule, rule.OnSent(process), entry.Line);
                _messages[sent.Message] = process.RecordSend(sent);
                break;
            case GroupDeliveredEntry delivered:
                OnDelivered(process, delivered);
                break;
            case GroupEndingEntry:
                process.IsViewEnding = true;
                break;
            case GroupOverEntry:
                process.HasTerminated = true;
                DiscardFinishedViews(entry.Line);
                break;
        }
    }

    /// <summary>Ends the history, and runs the final checks on the views that are still open.</summary>
    public void End()
    {
        foreach (var view in _views.Values) RecordViolation(line: 0, rule => rule.OnViewFinished(view));
        _views.Clear();
    }

    private void OnView(TrackedProcess process, GroupViewEntry entry)
    {
        if (!_views.TryGetValue(entry.View, out var view))
        {
            view = new TrackedView(entry.View, entry.Members);
            _views.Add(entry.View, view);
        }

        RecordViolation(entry.Line, rule => rule.OnView(process, view, entry));

        // The process has now left every earlier view that lists it, even one that it never installed.
        foreach (var earlierView in _views.Values)
        {
            var isEarlier = earlierView != view && earlierView.Number <= view.Number;
            if (!isEarlier || earlierView.DepartedMembers.Contains(process)) continue;
            if (!earlierView.Members.Contains(entry.Process)) continue;
            RecordViolation(entry.Line, rule => rule.OnViewLeft(process, earlierView));
            earlierView.DepartedMembers.Add(process);
        }

        // Together is the transitional set: the members that come from the same previous view as this process.
        view.Installations.Add((process, process.View, entry.Together));
        process.View = view;
        process.IsViewEnding = false;
        process.AgreedMessageCount = 0;
        DiscardFinishedViews(entry.Line);
    }

    private void OnDelivered(TrackedProcess process, GroupDeliveredEntry delivered)
    {
        if (!_messages.TryGetValue(delivered.Message, out var message))
        {
            RecordViolation(delivered, $"{process} is told '{delivered.Message}', which was not sent, or is long over");
            return;
        }

        if (message.Content != delivered.Content)
            RecordViolation(delivered, $"{process} is told another {message} than was sent");
        foreach (var rule in _rules) RecordViolation(rule, rule.OnDelivered(process, message), delivered.Line);

        // A delivery before the first view belongs to no view. The rule initial-view reports it.
        if (process.View is not { } view) return;
        var isFirstDelivery = message.DeliveredIn is null;
        if (isFirstDelivery) view.Messages.Add(message);
        process.RecordDelivery(message);
        message.DeliveredIn?.Receivers.Add(process);

        // The delivery levels are ordered by strength. From Agreed on, all processes deliver in the same order.
        if (message.Level >= GroupLevel.Agreed)
        {
            // The first process to reach a position defines the agreed order there.
            if (process.AgreedMessageCount == view.AgreedOrder.Count) view.AgreedOrder.Add(message);
            process.AgreedMessageCount++;
        }

        // A Safe message must reach every member, unless it is delivered after the view's end was announced.
        if (message.Level >= GroupLevel.Safe && !process.IsViewEnding) view.SafeMessages.Add(message);
    }

    /// <summary>Forgets the views that all members have left.</summary>
    private void DiscardFinishedViews(int line)
    {
        var finishedViews = _views.Values.Where(HaveAllMembersLeft).ToArray();
        foreach (var view in finishedViews)
        {
            RecordViolation(line, rule => rule.OnViewFinished(view));
            foreach (var message in view.Messages) _messages.Remove(message.Name);
            _views.Remove(view.Name);
        }
    }

    private bool HaveAllMembersLeft(TrackedView view) => view.Members.All(name =>
        _processes.TryGetValue(name, out var member)
        && (member.HasTerminated || view.DepartedMembers.Contains(member)));

    /// <summary>Records a violation of the integrity rule, if that rule is checked.</summary>
    private void RecordViolation(GroupEntry entry, string description) =>
        RecordViolation(entry.Line, rule => rule == DeliveryRules.Integrity ? description : null);

    /// <summary>Runs a check for each rule. The check returns a description of the violation, or null.</summary>
    private void RecordViolation(int line, Func<GroupRule, string?> check)
    {
        foreach (var rule in _rules) RecordViolation(rule, check(rule), line);
    }

    /// <summary>Records the rule's first violation. A null description means that the rule holds.</summary>
    private void RecordViolation(GroupRule rule, string? description, int line)
    {
        if (description is not null && !HasViolation(rule)) _offences.Add(new GroupOffence(rule, description, line));
    }

    private bool HasViolation(GroupRule rule) => _offences.Exists(offence => offence.Rule == rule);
}
