using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Evaluates on the coordinator how well this site could serve each arbitrated ticket (a ticket that a site holds by a
/// lease). One such evaluation is a "survey", and its result goes to the component that leases the tickets. This class
/// also makes that component release the tickets before the site shuts down.
/// </summary>
internal sealed class TicketUseReporter(ManagerView managerView, Coordinator coordinator)
{
    /// <summary>
    /// The failed attempts per member after which a ticket counts as failing. Without a <c>migration-threshold</c> the
    /// planner would try forever.
    /// </summary>
    private const int AttemptsPerMember = 3;

    /// <summary>The delay before a survey. One millisecond is added for each resource.</summary>
    private const int BaseDelayMilliseconds = 250;

    // By ticket: the sum of its resources' fail counts at the last survey, and the number of failed attempts since all
    // of its resources last ran. A survey counts one failed attempt if the sum has grown since the previous survey.
    private readonly SortedDictionary<string, (long Sum, int Attempts)> _failures = new(StringComparer.Ordinal);

    // The last result, with one element for each ticket. Empty if this node could not evaluate them; null at first.
    private TicketUse[]? _lastReported;

    // The views in which the release of the tickets has begun, and has finished.
    private ViewId _releaseStartedIn;
    private ViewId _releaseFinishedIn;
    private bool _isTimerSet;

    private IEnumerable<string> TicketIds => managerView.Configuration.ArbitratedTickets.Select(each => each.Id);

    /// <summary>Schedules a survey. It costs several plans, so the changes within a short time share one.</summary>
    public void ScheduleSurvey(Effects effects)
    {
        if (managerView.Configuration.ArbitratedTickets.Count == 0) return;
        // An empty list means "no result". Report that at the first call, and while this node is not the coordinator.
        if (_lastReported is null || !managerView.IsCoordinator) ReportIfChanged(uses: [], effects);
        if (_isTimerSet || !managerView.IsCoordinator) return;
        _isTimerSet = true;
        var delay = TimeSpan.FromMilliseconds(BaseDelayMilliseconds + managerView.Configuration.Resources.Count);
        effects.After(delay, new TicketSurveyDue());
    }

    public void RunSurvey(Effects effects)
    {
        _isTimerSet = false;
        // Plan.Executor is null while quorum, the members' resource reports or the replicated state are missing.
        var canEvaluate =
            managerView.IsCoordinator && coordinator.Reports.AreComplete && coordinator.Plan.Executor is not null;
        ReportIfChanged(canEvaluate ? [.. TicketIds.Select(EvaluateTicket)] : [], effects);
    }

    /// <summary>
    /// Called before a leave that would end the quorum. Returns true if no ticket remains to be released. Otherwise it
    /// starts releasing the tickets, which only a quorum can do, and the leave must wait.
    /// </summary>
    public bool TryReleaseTickets(Effects effects)
    {
        if (managerView.Configuration.ArbitratedTickets.Count == 0 || _releaseFinishedIn == managerView.Id) return true;
        // Wait if the release is already under way, or until all members have reported the state of their resources.
        if (_releaseStartedIn == managerView.Id || !coordinator.Reports.AreComplete) return false;
        _releaseStartedIn = managerView.Id;
        // Release only the tickets whose resources all stop when the quorum ends. Another site must not get a ticket
        // while one of its resources is still active here.
        effects.Raise(
            new SiteClosing(managerView.Id, [.. TicketIds.Where(each => CreateForecast(each).StopsWithoutQuorum)]));
        return false;
    }

    public void OnTicketsReleased(SiteClosed closed, Effects effects)
    {
        _releaseFinishedIn = closed.View;
        // The leave that has waited for the release may proceed now. DepartureGrants treats this event like its timer.
        coordinator.DepartureGrants.OnTimer(closed, effects);
    }

    private TicketForecast CreateForecast(string ticket) =>
        new(ticket, coordinator.BuildSituation(coordinator.Reports), coordinator.Plan);

    private TicketUse EvaluateTicket(string ticket)
    {
        var forecast = CreateForecast(ticket);
        var failCountSum = forecast.FailCountSum;
        var previous = _failures.GetValueOrDefault(ticket);
        var newAttempts = failCountSum > previous.Sum ? 1 : 0;
        // A sum of zero means that there are no failures, for example after a cleanup, so the count starts again.
        var attempts = failCountSum == 0 ? 0 : previous.Attempts + newAttempts;
        var maxAttempts = AttemptsPerMember * managerView.Members.Count;
        var use = forecast.Evaluate(keepsFailing: attempts > maxAttempts);
        // Once all of the ticket's resources run, the earlier failed attempts no longer count.
        _failures[ticket] = (failCountSum, use.IsServing ? 0 : attempts);
        return use;
    }

    private void ReportIfChanged(TicketUse[] uses, Effects effects)
    {
        if (_lastReported?.SequenceEqual(uses) == true) return;
        _lastReported = uses;
        effects.Raise(new TicketUsesChanged(uses));
    }
}

/// <summary>The timer for the next run of the <see cref="TicketUseReporter"/>.</summary>
internal sealed record TicketSurveyDue : Alarm;
