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
    private readonly Dictionary<string, SeenProcess> _processes = [];
    private readonly Dictionary<string, SeenMessage> _messages = [];
    private readonly SortedDictionary<string, SeenView> _views = new(StringComparer.Ordinal);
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
        DeliveryRules.Safe,
    ];

    /// <summary>The rules that are checked.</summary>
    public IReadOnlyList<GroupRule> Rules => _rules;

    /// <summary>The first violation of each rule.</summary>
    public IReadOnlyList<GroupOffence> Offences => _offences;

    public void Add(GroupEntry entry)
    {
        if (!_processes.TryGetValue(entry.Process, out var process))
        {
            process = new SeenProcess(entry.Process, _processes.Count);
            _processes.Add(entry.Process, process);
        }
        switch (entry)
        {
            case GroupViewEntry viewEntry:
                OnView(process, viewEntry);
                break;
            case GroupSentEntry sent:
                foreach (var rule in _rules) Blame(rule, rule.OnSent(process), entry.Line);
                _messages[sent.Message] = process.Send(sent);
                break;
            case GroupDeliveredEntry delivered:
                OnDelivered(process, delivered);
                break;
            case GroupEndingEntry:
                process.IsEnding = true;
                break;
            case GroupOverEntry:
                process.IsOver = true;
                ForgetViews(entry.Line);
                break;
        }
    }

    /// <summary>Ends the history, and runs the final checks on the views that are still open.</summary>
    public void End()
    {
        foreach (var view in _views.Values) Blame(line: 0, rule => rule.OnViewOver(view));
        _views.Clear();
    }

    private void OnView(SeenProcess process, GroupViewEntry entry)
    {
        if (!_views.TryGetValue(entry.View, out var view))
        {
            view = new SeenView(entry.View, entry.Members);
            _views.Add(entry.View, view);
        }

        Blame(entry.Line, rule => rule.OnView(process, view, entry));

        // The process has now left every earlier view that lists it, even one that it never installed.
        foreach (var last in _views.Values)
        {
            if (last == view || last.Number > view.Number || last.Passed.Contains(process)) continue;
            if (!last.Members.Contains(entry.Process)) continue;
            Blame(entry.Line, rule => rule.OnPassed(process, last));
            last.Passed.Add(process);
        }

        view.Arrivals.Add((process, process.View, entry.Together));
        process.View = view;
        process.IsEnding = false;
        process.Place = 0;
        ForgetViews(entry.Line);
    }

    private void OnDelivered(SeenProcess process, GroupDeliveredEntry delivered)
    {
        if (!_messages.TryGetValue(delivered.Message, out var message))
        {
            Blame(delivered, $"{process} is told '{delivered.Message}', which was not sent, or is long over");
            return;
        }

        if (message.Content != delivered.Content)
            Blame(delivered, $"{process} is told another {message} than was sent");
        foreach (var rule in _rules) Blame(rule, rule.OnDelivered(process, message), delivered.Line);
        if (process.View is not { } view) return;
        if (message.View is null) view.Messages.Add(message);
        process.Deliver(message);
        message.View?.Receivers.Add(process);
        if (message.Level >= GroupLevel.Agreed)
        {
            // The first process to reach a position defines the agreed order there.
            if (process.Place == view.Order.Count) view.Order.Add(message);
            process.Place++;
        }
        if (message.Level >= GroupLevel.Safe && !process.IsEnding) view.Safe.Add(message);
    }

    /// <summary>Forgets the views that all members have left.</summary>
    private void ForgetViews(int line)
    {
        var over = _views.Values.Where(view => view.Members.All(name =>
            _processes.TryGetValue(name, out var member) && (member.IsOver || view.Passed.Contains(member)))).ToArray();
        foreach (var view in over)
        {
            Blame(line, rule => rule.OnViewOver(view));
            foreach (var message in view.Messages) _messages.Remove(message.Name);
            _views.Remove(view.Name);
        }
    }

    private void Blame(GroupEntry entry, string sentence) =>
        Blame(entry.Line, rule => rule == DeliveryRules.Integrity ? sentence : null);

    private void Blame(int line, Func<GroupRule, string?> judge)
    {
        foreach (var rule in _rules) Blame(rule, judge(rule), line);
    }

    private void Blame(GroupRule rule, string? sentence, int line)
    {
        if (sentence is not null && !IsBroken(rule)) _offences.Add(new GroupOffence(rule, sentence, line));
    }

    private bool IsBroken(GroupRule rule) => _offences.Exists(offence => offence.Rule == rule);
}
