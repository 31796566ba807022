using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Alerts;

/// <summary>
/// Hands the configured alerts to the monitor, and warns while they are not delivered (paper 4.6). The monitor is a
/// separate process on this machine (the service <c>ocf-monitor</c>), which connects as a client and runs the alert
/// agents. The node runs no alert agent itself, so none can delay it. Nothing here needs quorum.
/// </summary>
/// <remarks>
/// This folder holds the node's side of alerts. <c>AlertBroker</c> assigns them to a monitor, <c>AlertTarget</c>
/// describes one recipient, and the monitor uses <c>DeliverAlerts</c> and <c>ReportAlerts</c> to take the work and
/// report on it.
/// </remarks>
internal sealed class AlertBroker(ComponentContext context) : IComponent, IFindingSource
{
    public const string MonitorUser = "ocf-monitor";

    private const int MaxPendingTests = 16;

    private static readonly FindingKind NoDeliveryFinding = new(
        "alerts-not-delivered", "delivers no alerts: {why}",
        "start the monitor there: systemctl enable --now ocf-monitor");

    private static readonly FindingKind FailedDeliveryFinding = new(
        "alert-failed", "cannot deliver alert {alert}: {why}", "fix its agent or recipient, and run 'ocf alert test'");

    // The calls of the clients that wait for the result of a test, by test number. The numbers start at 1.
    private readonly SortedList<ulong, ClientCall> _pendingTests = [];

    // The results in the monitor's last periodic report.
    private IReadOnlyList<AlertResult> _lastResults = [];

    // The open call on which the monitor receives its work, or null if no monitor is connected.
    private ClientCall? _monitorCall;
    private Instant _lastReportAt;

    // Whether the monitor has reported within the timeout. A timer is pending exactly while this is true.
    private bool _isMonitorResponsive;
    private ulong _lastTestNumber;

    public static ComponentKind Kind { get; } = new("alerts", "local", Family: 46)
    {
        RunsOnRemoteNodes = true,
        Create = context => new AlertBroker(context),
        Messages =
        [
            DeliverAlerts.Wire, AlertsAssigned.Wire, TestAlert.Wire, AlertTestOrdered.Wire, ReportAlerts.Wire,
            AlertsAnswered.Wire,
        ],
        Hears = [typeof(CallEnded), typeof(Reconfigured)],
        Commands = [typeof(CallEnded)],
    };

    public static TimeSpan ReportInterval { get; } = TimeSpan.FromSeconds(2);

    private static TimeSpan ReportTimeout { get; } = TimeSpan.FromSeconds(30);

    /// <summary>The warnings for the status: that no alerts can be delivered, or which deliveries failed.</summary>
    public IEnumerable<Finding> Findings
    {
        get
        {
            if (!Targets.Any()) return [];
            if (DeliveryBlocker is { } reason) return [NoDeliveryFinding.Of(reason)];
            var failures = _lastResults.Where(each => each.Fault != "");
            return failures.Select(each => FailedDeliveryFinding.About(each.Target, each.Fault));
        }
    }

    private IEnumerable<AlertTarget> Targets => context.Configuration.Alerts.SelectMany(AlertTarget.ListForAlert);

    /// <summary>
    /// Why alerts cannot be delivered now, or null if they can. An unresponsive monitor is not replaced, because it
    /// would go on sending alerts when it resumes.
    /// </summary>
    private string? DeliveryBlocker
    {
        get
        {
            if (_monitorCall is null) return "no monitor is connected; start the service ocf-monitor, or see its log";
            return _isMonitorResponsive ? null : "its monitor does not respond; restart the service ocf-monitor";
        }
    }

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case DeliverAlerts offer:
                OnDeliveryOffer(offer, input.Now, effects);
                break;
            case ReportAlerts report:
                OnReport(report, input.Now, effects);
                break;
            case TestAlert test:
                OnTest(test, effects);
                break;
            case Reconfigured:
                SendAlertsToMonitor(effects);
                break;
            case CallEnded ended:
                OnCallEnded(ended.Call, effects);
                break;
            case AlertReportDue:
                CheckReportTimeout(input.Now, effects);
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private static void Refuse(ClientCall call, string reason, Effects effects) =>
        effects.Answer(call, new AlertsAnswered(reason, Results: []));

    private void OnDeliveryOffer(DeliverAlerts offer, Instant now, Effects effects)
    {
        // A client is restricted unless it is an administrator or the monitor's user.
        if (offer.IsRestricted)
        {
            Refuse(offer.Call, $"only the user {MonitorUser} and administrators may read the alerts", effects);
        }
        else if (_monitorCall is not null)
        {
            Refuse(offer.Call, "another monitor delivers the alerts of this node", effects);
        }
        else
        {
            _monitorCall = offer.Call;
            _lastResults = [];
            SendAlertsToMonitor(effects);
            RecordMonitorResponse(now, effects);
        }
    }

    private void OnReport(ReportAlerts report, Instant now, Effects effects)
    {
        if (report.Call.Session != _monitorCall?.Session)
        {
            Refuse(report.Call, "this client does not deliver the alerts", effects);
            return;
        }

        var isPeriodic = report.Test == 0;
        if (isPeriodic) _lastResults = report.Results;
        else if (_pendingTests.Remove(report.Test, out var call))
            effects.Answer(call, new AlertsAnswered(Refusal: "", report.Results));
        effects.Answer(report.Call, new AlertsAnswered(Refusal: "", Results: []));
        RecordMonitorResponse(now, effects);
    }

    private void OnTest(TestAlert test, Effects effects)
    {
        var refusal = FindTestRefusal(test);
        if (refusal is not null)
        {
            Refuse(test.Call, refusal, effects);
            return;
        }

        _lastTestNumber++;
        _pendingTests[_lastTestNumber] = test.Call;
        // The monitor is connected, because otherwise the test was refused above.
        effects.Answer(_monitorCall.GetValueOrDefault(), new AlertTestOrdered(_lastTestNumber, test.Id), isLast: false);
    }

    /// <summary>Returns why the test cannot start, or null if it can.</summary>
    private string? FindTestRefusal(TestAlert test)
    {
        // An empty id selects all alerts.
        var hasTarget = Targets.Any(each => test.Id == "" || each.Id == test.Id);
        if (!hasTarget) return $"the cluster file has no enabled alert{(test.Id == "" ? "" : $" '{test.Id}'")}";
        if (_pendingTests.Count == MaxPendingTests) return "too many tests are under way; try again";
        return DeliveryBlocker;
    }

    private void OnCallEnded(ClientCall call, Effects effects)
    {
        if (call != _monitorCall) return;
        _monitorCall = null;
        AbortTests("the monitor has ended during the test", effects);
    }

    private void AbortTests(string reason, Effects effects)
    {
        foreach (var test in _pendingTests.Values) Refuse(test, reason, effects);
        _pendingTests.Clear();
    }

    /// <summary>
    /// Sets the report timer to the time that remains of the timeout, or gives up the tests if none remains.
    /// </summary>
    private void CheckReportTimeout(Instant now, Effects effects)
    {
        var remaining = ReportTimeout - (now - _lastReportAt);
        _isMonitorResponsive = remaining > TimeSpan.Zero;
        if (_isMonitorResponsive) effects.After(remaining, new AlertReportDue());
        else AbortTests("the monitor does not respond", effects);
    }

    /// <summary>
    /// Records that the monitor has just responded, and starts the report timer unless it is running.
    /// </summary>
    private void RecordMonitorResponse(Instant now, Effects effects)
    {
        _lastReportAt = now;
        if (!_isMonitorResponsive) CheckReportTimeout(now, effects);
    }

    private void SendAlertsToMonitor(Effects effects)
    {
        if (_monitorCall is not { } call) return;
        var cluster = context.Configuration;
        var self = context.Self;
        var assigned =
            new AlertsAssigned(cluster.Name, cluster.NameOf(self), self.Index, context.IsRemote, [.. Targets]);
        effects.Answer(call, assigned, isLast: false);
    }
}

/// <summary>The timer after which <see cref="AlertBroker"/> checks that the monitor has reported in time.</summary>
internal sealed record AlertReportDue : Alarm;
