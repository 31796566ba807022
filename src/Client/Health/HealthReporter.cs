using Ocf.Resources;

namespace Ocf.Client;

/// <summary>Tells the node how one instance of a resource is. Keeps no connection.</summary>
public sealed class HealthReporter : IHealthReporter
{
    private readonly INodeLink _link;
    private readonly string _resource;
    private readonly ulong _token;
    private readonly ulong? _instance;

    internal HealthReporter(INodeLink link, string resource, ulong token, ulong? instance = null) =>
        (_link, _resource, _token, _instance) = (link, resource, token, instance);

    /// <summary>
    /// A heartbeat: the resource is healthy. Call it from the loop that does the work, not from a timer that would go
    /// on while the work hangs. It does nothing while the node restarts, because the node then counts anew.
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
            // A service outlives the process of its node.
        }
    }

    /// <summary>Says how the resource is, which counts as a heartbeat too. A failure is recovered at once.</summary>
    /// <param name="health">Holds until the next report.</param>
    /// <param name="reason">One line for <c>ocf status</c>.</param>
    /// <param name="evidence">Of a failure, for <c>ocf resource trace</c>. The first 2,000 characters are kept.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>False if the report was ignored: the instance does not run here, or the node is under maintenance.
    /// </returns>
    /// <exception cref="RequestRefusedException">There is no such resource, or it takes no reports.</exception>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public async Task<bool> ReportAsync(
        ResourceHealth health, string reason = "", string evidence = "", CancellationToken cancellation = default)
    {
        var report = new ReportHealth(_resource, _token, health, Cut(reason), Cut(evidence), _instance);
        return (await AskAsync(report, cancellation).ConfigureAwait(false)).Outcome == HealthOutcome.Accepted;
    }

    /// <summary>
    /// Reports only about the instance that runs now, so that a failure can be reported again after a lost answer. The
    /// reports are ignored once the instance is replaced or the node restarts, and if no instance runs now.
    /// </summary>
    /// <exception cref="RequestRefusedException">There is no such resource, or it takes no reports.</exception>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public async Task<HealthReporter> PinAsync(CancellationToken cancellation = default)
    {
        var question = new ReportHealth(_resource, _token, ResourceHealth.Ok, "", "", Instance: 0);
        var noted = await AskAsync(question, cancellation).ConfigureAwait(false);
        return new HealthReporter(_link, _resource, _token, noted.Instance);
    }

    async Task<IHealthReporter> IHealthReporter.PinAsync(CancellationToken cancellation) =>
        await PinAsync(cancellation).ConfigureAwait(false);

    private async Task<HealthNoted> AskAsync(ReportHealth report, CancellationToken cancellation)
    {
        using var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.AskAsync(report, cancellation).ConfigureAwait(false);
        if (await connection.ReadAsync(cancellation).ConfigureAwait(false) is not { Answer: HealthNoted noted })
            throw new NodeUnavailableException(connection.WhyUnanswered);
        return noted.Outcome switch
        {
            HealthOutcome.NoSuchResource => throw new RequestRefusedException($"there is no resource '{_resource}'"),
            HealthOutcome.NotAllowed => throw new RequestRefusedException(
                $"'{_resource}' takes no reports; give it 'watch: {{reports: true}}' in the cluster file"),
            _ => noted,
        };
    }

    private static string Cut(string text) => text[..Math.Min(text.Length, TraceEntry.MaxLength)];
}
