using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Alerts;

/// <summary>
/// A monitor (the process that runs alert agents, <c>ocf-monitor</c>) offers to deliver the alerts of this node for as
/// long as this request stays open. Only administrators and the user <c>ocf-monitor</c> may send the request, and the
/// node accepts one monitor at a time.
/// </summary>
[Wire(46, 0), Since(FeatureLevel.Alerts)]
internal sealed partial record DeliverAlerts : ClientRequest
{
    internal override bool IsUnrestrictedForMonitor => true;
}

/// <summary>
/// Tells the monitor which alerts to deliver. It answers <see cref="DeliverAlerts"/>, and is sent again after each
/// change of the configuration.
/// </summary>
[Wire(46, 1), Since(FeatureLevel.Alerts)]
internal sealed partial record AlertsAssigned(
    [Max(255)] string Cluster,
    [Max(255)] string Node,
    [Max(NodeSet.Capacity)] int NodeNumber,
    bool IsRemote,
    [Max(Alert.MaxRecipients)] IReadOnlyList<AlertTarget> Targets) : ClientAnswer
{
    internal override bool IsObservation => true;
}

/// <summary>Sends a test alert from this node. It is answered by <see cref="AlertsAnswered"/>.</summary>
/// <param name="Id">The id of the alert to test, or empty to test all alerts.</param>
[Wire(46, 2), Since(FeatureLevel.Alerts)]
internal sealed partial record TestAlert([Max(AlertTarget.MaxName)] string Id) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>Passes a <see cref="TestAlert"/> to the monitor.</summary>
/// <param name="Test">The number of the test, which the monitor repeats in its report.</param>
[Wire(46, 3), Since(FeatureLevel.Alerts)]
internal sealed partial record AlertTestOrdered(ulong Test, [Max(AlertTarget.MaxName)] string Id) : ClientAnswer
{
    internal override bool IsObservation => true;
}

/// <summary>
/// The monitor's report, sent on the connection of <see cref="DeliverAlerts"/>: the results of a test, or a periodic
/// heartbeat.
/// </summary>
/// <param name="Test">
/// The number of the test, or zero for the periodic report. The errors in a periodic report are shown to everyone who
/// can read the status.
/// </param>
[Wire(46, 4), Since(FeatureLevel.Alerts)]
internal sealed partial record ReportAlerts(
    ulong Test, [Max(Alert.MaxRecipients)] IReadOnlyList<AlertResult> Results) : ClientRequest;

/// <summary>The last answer to a request about alerts.</summary>
/// <param name="Refusal">Empty unless the request is refused.</param>
[Wire(46, 5), Since(FeatureLevel.Alerts)]
internal sealed partial record AlertsAnswered(
    [Max(AlertResult.MaxFault)] string Refusal,
    [Max(Alert.MaxRecipients)] IReadOnlyList<AlertResult> Results) : ClientAnswer
{
    internal override bool IsObservation => true;
}

/// <summary>The result of running the alert agent for one recipient.</summary>
/// <param name="Fault">The error, which contains no secrets. Empty on success.</param>
/// <param name="Output">The beginning of what the agent has printed in a test.</param>
[Wire]
internal sealed partial record AlertResult(
    [Max(AlertTarget.MaxName)] string Target,
    [Max(AlertResult.MaxFault)] string Fault,
    [Max(AlertResult.MaxOutput)] string Output = "")
{
    public const int MaxFault = 600;
    public const int MaxOutput = 1200;
}
