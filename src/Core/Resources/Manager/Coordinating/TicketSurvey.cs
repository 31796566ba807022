using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Reports to the component that keeps the arbitrated tickets how well this site could serve each of them, and when the
/// site shuts down.
/// </summary>
internal sealed class TicketSurvey(ManagerView view, Coordinator coordinator)
{
    /// <summary>
    /// The failed attempts per member after which a ticket counts as failing. Without a <c>migration-threshold</c> the
    /// planner would try forever.
    /// </summary>
    private const int AttemptsPerMember = 3;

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
        effects.After(TimeSpan.FromMilliseconds(250 + view.Configuration.Resources.Count), new TicketSurveyDue());
    }

    public void OnDue(Effects effects)
    {
        _isArmed = false;
        var isKnown = view.IsCoordinator && coordinator.Reports.AreComplete && coordinator.Plan.Scheduled is not null;
        Report(isKnown ? [.. Tickets.Select(Judge)] : [], effects);
    }

    /// <summary>
    /// Whether members may leave whose departure ends the quorum. If not, starts releasing the tickets first, which
    /// only a quorum can do.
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
        var attempts = sum == 0 ? 0 : before.Attempts + (sum > before.Sum ? 1 : 0);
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

internal sealed record TicketSurveyDue : Alarm;
