using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Evaluates on the coordinator how well this site could serve each arbitrated ticket (a "survey"), and reports that to
/// the component that leases the tickets. It also has that component release the tickets before the site shuts down.
/// </summary>
internal sealed class TicketSurvey(ManagerView view, Coordinator coordinator)
{
    /// <summary>
    /// The failed attempts per member after which a ticket counts as failing. Without a <c>migration-threshold</c> the
    /// planner would try forever.
    /// </summary>
    private const int AttemptsPerMember = 3;

    /// <summary>The delay before a survey. One millisecond is added for each resource.</summary>
    private const int BaseDelayMilliseconds = 250;

    // By ticket: the sum of its fail counts, and how often that has grown since its resources last ran.
    private readonly SortedDictionary<string, (long Sum, int Attempts)> _failures = new(StringComparer.Ordinal);
    private TicketUse[]? _raised;

    // The views in which the release of the tickets has begun, and has finished.
    private ViewId _closingIn;
    private ViewId _closedIn;
    private bool _isArmed;

    private IEnumerable<string> Tickets => view.Configuration.ArbitratedTickets.Select(each => each.Id);

    /// <summary>Schedules a survey. It costs several plans, so the changes within a short time share one.</summary>
    public void OnChanged(Effects effects)
    {
        if (view.Configuration.ArbitratedTickets.Count == 0) return;
        if (_raised is null || !view.IsCoordinator) Report(uses: [], effects);
        if (_isArmed || !view.IsCoordinator) return;
        _isArmed = true;
        var delay = TimeSpan.FromMilliseconds(BaseDelayMilliseconds + view.Configuration.Resources.Count);
        effects.After(delay, new TicketSurveyDue());
    }

    public void OnDue(Effects effects)
    {
        _isArmed = false;
        var isKnown = view.IsCoordinator && coordinator.Reports.AreComplete && coordinator.Plan.Scheduled is not null;
        Report(isKnown ? [.. Tickets.Select(Judge)] : [], effects);
    }

    /// <summary>
    /// Called before a leave that would end the quorum. Returns true if no ticket remains to be released. Otherwise it
    /// starts releasing the tickets, which only a quorum can do, and the leave must wait.
    /// </summary>
    public bool TryClose(Effects effects)
    {
        if (view.Configuration.ArbitratedTickets.Count == 0 || _closedIn == view.Id) return true;
        if (_closingIn == view.Id || !coordinator.Reports.AreComplete) return false;
        _closingIn = view.Id;
        effects.Raise(new SiteClosing(view.Id, [.. Tickets.Where(each => OutlookOf(each).EndsWithQuorum)]));
        return false;
    }

    public void OnClosed(SiteClosed closed, Effects effects)
    {
        _closedIn = closed.View;
        coordinator.Grants.OnTimer(closed, effects);
    }

    private TicketOutlook OutlookOf(string ticket) =>
        new(ticket, coordinator.Observe(coordinator.Reports), coordinator.Plan);

    private TicketUse Judge(string ticket)
    {
        var outlook = OutlookOf(ticket);
        var sum = outlook.Failures;
        var before = _failures.GetValueOrDefault(ticket);
        var newAttempts = sum > before.Sum ? 1 : 0;
        var attempts = sum == 0 ? 0 : before.Attempts + newAttempts;
        var use = outlook.Judge(keepsFailing: attempts > AttemptsPerMember * view.Members.Count);
        _failures[ticket] = (sum, use.IsServing ? 0 : attempts);
        return use;
    }

    private void Report(TicketUse[] uses, Effects effects)
    {
        if (_raised?.SequenceEqual(uses) == true) return;
        _raised = uses;
        effects.Raise(new TicketUsesChanged(uses));
    }
}

/// <summary>The timer for the next run of the <see cref="TicketSurvey"/>.</summary>
internal sealed record TicketSurveyDue : Alarm;
