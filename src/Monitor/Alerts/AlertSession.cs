using System.Diagnostics;
using Ocf.Alerts;
using Ocf.Client;
using Ocf.Hosting;

namespace Ocf.Monitor;

/// <summary>
/// The monitor's alert session with its node. Receives the assigned recipients and test requests, and reports the
/// health of the delivery.
/// </summary>
internal sealed class AlertSession(Cluster cluster, AlertDelivery delivery, TextWriter log)
{
    /// <summary>The call id of the offer to deliver alerts. Assignments and tests arrive as responses to it.</summary>
    private const ulong OfferCall = 1;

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
        await LinkedTasks.RunAsync(stop, ConnectAsync, delivery.Failure.WaitAsync);
        // Drain the queues, or at a shutdown the node's last alerts would wait for the next boot.
        var drainTime = Stopwatch.StartNew();
        while (drainTime.Elapsed < DrainTimeout && queues.Counts.Any(count => count.Queued > 0))
            await Task.Delay(RetryInterval, CancellationToken.None);
    }

    private async Task ConnectAsync(CancellationToken stop)
    {
        while (true)
        {
            try
            {
                using var node = await cluster.WaitForNodeAsync(stop);
                if (_refusal != "") await Task.Delay(StandbyDelay, stop);
                await node.SendAsync(new DeliverAlerts(), stop, OfferCall);
                await LinkedTasks.RunAsync(stop, end => ReceiveAsync(node, end), end => ReportAsync(node, end));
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
                    // Keep the cursors at the first refusal: the node may not yet have noticed that this monitor's
                    // previous run ended.
                    if (reason == _refusal || delivery.IsDelivering) await delivery.AssignAsync(assigned: null);
                    OnRefused(reason);
                    return;
                default:
                    return;
            }
        }
    }

    private async Task ReportAsync(Connection node, CancellationToken stop)
    {
        using var timer = new PeriodicTimer(AlertBroker.ReportInterval);
        while (await timer.WaitForNextTickAsync(stop)) await SendAsync(node, new(Test: 0, delivery.Health), stop);
    }

    /// <summary>
    /// Runs a test. Health is reported before the results, so that the status agrees with them when they are shown.
    /// </summary>
    private async Task TestAsync(Connection node, AlertTestOrdered test, CancellationToken stop)
    {
        var results = await delivery.TestAsync(test.Id, stop);
        await SendAsync(node, new(Test: 0, delivery.Health), stop);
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
