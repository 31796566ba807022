using System.Diagnostics;
using Ocf.Alerts;
using Ocf.Client;
using Ocf.Hosting;

namespace Ocf.Monitor;

/// <summary>
/// The monitor's alert session with its node. Receives the assigned recipients and test requests, and reports the
/// health of the delivery.
/// </summary>
/// <remarks>
/// The monitor is a process beside the node that runs the alert agents. Several monitors may connect to one node, but
/// only one may deliver its alerts. So each monitor sends an offer (<c>DeliverAlerts</c>). The node either accepts it
/// and assigns the recipients, or refuses it. A refused monitor offers again later.
/// </remarks>
internal sealed class AlertSession(Cluster cluster, AlertDelivery delivery, TextWriter log)
{
    /// <summary>The call id of the offer to deliver alerts. Assignments and tests arrive as responses to it.</summary>
    private const ulong OfferCall = 1;

    /// <summary>The test number of a report that gives the health of the delivery, and not a test's results.</summary>
    private const ulong NoTest = 0;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long a refused monitor waits before it offers again, so that the monitor that was delivering gets the alerts
    /// back after a restart of the node.
    /// </summary>
    private static readonly TimeSpan StandbyDelay = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _sendLock = new(1);
    private ulong _lastCall = OfferCall;

    // The node's reason for refusing this monitor, or empty if it has not refused.
    private string _refusal = "";

    public async Task RunAsync(CancellationToken stop)
    {
        await using var queues = delivery;

        // Keep a session with the node until the monitor is stopped, or a bug faults the task delivery.Failure.
        await LinkedTasks.RunAsync(stop, RunSessionsAsync, delivery.Failure.WaitAsync);
        // Drain the queues, or at a shutdown the node's last alerts would wait for the next boot.
        var drainTime = Stopwatch.StartNew();
        while (drainTime.Elapsed < DrainTimeout && queues.Counts.Any(count => count.Queued > 0))
            await Task.Delay(RetryInterval, CancellationToken.None);
    }

    private async Task RunSessionsAsync(CancellationToken stop)
    {
        while (true)
        {
            try
            {
                using var node = await cluster.WaitForNodeAsync(stop);
                if (_refusal != "") await Task.Delay(StandbyDelay, stop);
                await node.SendAsync(new DeliverAlerts(), stop, OfferCall);
                await LinkedTasks.RunAsync(
                    stop, end => ReceiveAsync(node, end), end => ReportHealthPeriodicallyAsync(node, end));
            }
            catch (RequestRefusedException refused)
            {
                OnRefused(refused.Message);
            }

            await Task.Delay(RetryInterval, stop);
        }
    }

    private async Task ReceiveAsync(Connection node, CancellationToken stop)
    {
        while (await node.ReadAnyAsync(stop) is { } response)
        {
            // A node of an earlier release does not know the request, and rejects it without a call id.
            if (response is { Call: 0, Status: ClientStatus.Invalid }) throw RequestRefusedException.ByEarlierRelease();
            if (response.Call != OfferCall) continue;
            switch (Connection.EnsureAccepted(response)?.Answer)
            {
                case AlertsAssigned assigned:
                    _refusal = "";
                    await delivery.AssignAsync(assigned);
                    break;
                case AlertTestOrdered test:
                    _ = TestAsync(node, test, stop);
                    break;
                case AlertsAnswered { Refusal: var reason }:
                    // The node has refused the offer. Assigning null stops the delivery, and deletes the cursors: each
                    // recipient's saved position in the cluster's events. A monitor that is not delivering keeps its
                    // cursors at the first refusal, because it may just have restarted, and the node may not yet have
                    // noticed that the previous process has ended.
                    var isRepeatedRefusal = reason == _refusal;
                    if (isRepeatedRefusal || delivery.IsDelivering) await delivery.AssignAsync(assigned: null);
                    OnRefused(reason);
                    return;
                default:
                    return;
            }
        }
    }

    private async Task ReportHealthPeriodicallyAsync(Connection node, CancellationToken stop)
    {
        using var timer = new PeriodicTimer(AlertBroker.ReportInterval);
        while (await timer.WaitForNextTickAsync(stop)) await SendAsync(node, new(NoTest, delivery.Health), stop);
    }

    /// <summary>
    /// Runs a test. Health is reported before the results, so that the status agrees with them when they are shown.
    /// </summary>
    private async Task TestAsync(Connection node, AlertTestOrdered test, CancellationToken stop)
    {
        var results = await delivery.TestAsync(test.Id, stop);
        await SendAsync(node, new(NoTest, delivery.Health), stop);
        await SendAsync(node, new(test.Test, results), stop);
    }

    private async Task SendAsync(Connection node, ReportAlerts report, CancellationToken stop)
    {
        await _sendLock.WaitAsync(stop);
        try
        {
            await node.SendAsync(report, stop, ++_lastCall);
        }
        finally
        {
            _sendLock.Release();
        }
    }

    private void OnRefused(string reason)
    {
        if (reason != _refusal) log.WriteLine($"this monitor sends no alerts: {reason}");
        _refusal = reason;
    }
}
