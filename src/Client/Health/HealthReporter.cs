using Ocf.Resources;

namespace Ocf.Client;

/// <summary>Reports the health of one resource instance to the node. It keeps no connection open.</summary>
public sealed class HealthReporter : IHealthReporter
{
    private readonly INodeLink _link;
    private readonly string _resource;
    private readonly ulong _token;
    private readonly ulong? _instance;

    internal HealthReporter(INodeLink link, string resource, ulong token, ulong? instance = null)
    {
        _link = link;
        _resource = resource;
        _token = token;
        _instance = instance;
    }

    /// <summary>
    /// Sends a heartbeat, which reports the resource as healthy. Call it from the loop that does the work, not from a
    /// timer, which would keep firing while the work hangs. It does nothing while the node restarts, because the node
    /// then restarts its heartbeat timeout.
    /// </summary>
    /// <exception cref="RequestRefusedException">There is no such resource, or it takes no reports.</exception>
    public async Task BeatAsync(CancellationToken cancellation = default)
    {
        try
        {
            await ReportAsync(ResourceHealth.Ok, cancellation: cancellation).ConfigureAwait(false);
        }
        catch (NodeUnavailableException)
        {
            // The service keeps running while its node's process is down.
        }
    }

    /// <summary>
    /// Reports the resource's health, which also counts as a heartbeat. A reported failure triggers recovery at once.
    /// </summary>
    /// <param name="health">The state, which holds until the next report.</param>
    /// <param name="reason">One line for <c>ocf status</c>.</param>
    /// <param name="evidence">
    /// Details of a failure, for <c>ocf resource trace</c>. The first 2,000 characters are kept.
    /// </param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>
    /// False if the report was ignored: the instance does not run here, or the node is under maintenance.
    /// </returns>
    /// <exception cref="RequestRefusedException">There is no such resource, or it takes no reports.</exception>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public async Task<bool> ReportAsync(
        ResourceHealth health, string reason = "", string evidence = "", CancellationToken cancellation = default)
    {
        var report = new ReportHealth(_resource, _token, health, Truncate(reason), Truncate(evidence), _instance);
        var result = await SendReportAsync(report, cancellation).ConfigureAwait(false);
        return result.Outcome == HealthOutcome.Accepted;
    }

    /// <summary>
    /// Returns a reporter that is bound to the instance running now, so that a failure can safely be reported again
    /// after a lost answer. Its reports are ignored once the instance is replaced or the node restarts, and also if no
    /// instance runs now.
    /// </summary>
    /// <exception cref="RequestRefusedException">There is no such resource, or it takes no reports.</exception>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public async Task<HealthReporter> PinAsync(CancellationToken cancellation = default)
    {
        // A report about instance zero only asks the node which instance is running.
        var query = new ReportHealth(_resource, _token, ResourceHealth.Ok, Reason: "", Evidence: "", Instance: 0);
        var answer = await SendReportAsync(query, cancellation).ConfigureAwait(false);
        return new HealthReporter(_link, _resource, _token, answer.Instance);
    }

    async Task<IHealthReporter> IHealthReporter.PinAsync(CancellationToken cancellation) =>
        await PinAsync(cancellation).ConfigureAwait(false);

    private async Task<HealthNoted> SendReportAsync(ReportHealth report, CancellationToken cancellation)
    {
        using var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.SendAsync(report, cancellation).ConfigureAwait(false);
        if (await connection.ReadAsync(cancellation).ConfigureAwait(false) is not { Answer: HealthNoted answer })
            throw new NodeUnavailableException(connection.WhyUnanswered);
        return answer.Outcome switch
        {
            HealthOutcome.NoSuchResource => throw new RequestRefusedException($"there is no resource '{_resource}'"),
            HealthOutcome.NotAllowed => throw new RequestRefusedException(
                $"'{_resource}' takes no reports; give it 'watch: {{reports: true}}' in the cluster file"),
            _ => answer,
        };
    }

    private static string Truncate(string text) => text[..Math.Min(text.Length, TraceEntry.MaxLength)];
}
