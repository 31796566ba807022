using System.Globalization;
using System.Runtime.CompilerServices;
using Ocf.Resources;

namespace Ocf.Client;

/// <summary>The health of the resources on this machine's node (paper 4.4.2).</summary>
public sealed class ClusterHealth : IClusterHealth
{
    private readonly INodeLink _link;

    internal ClusterHealth(INodeLink link) => _link = link;

    /// <summary>
    /// Returns a reporter for a resource. The resource's <c>watch</c> in the cluster file must allow reports.
    /// </summary>
    /// <param name="resource">The resource's id; null for the resource whose agent started this program.</param>
    /// <remarks>
    /// A program that the resource's agent has started reports about its own instance, so that a late report cannot
    /// harm the next instance. Any other program reports about the instance that currently runs.
    /// </remarks>
    /// <exception cref="InvalidOperationException">
    /// No resource is named, and no agent has started this program.
    /// </exception>
    public HealthReporter Of(string? resource = null)
    {
        var agentResource = Environment.GetEnvironmentVariable("OCF_RESOURCE_INSTANCE");
        resource ??= agentResource
            ?? throw new InvalidOperationException("name the resource: no agent has started this program");
        // The agent's environment has the fencing token of its instance. Zero means whichever instance is running.
        var tokenText = resource == agentResource ? Environment.GetEnvironmentVariable("OCF_TOKEN") : null;
        var token = ulong.TryParse(tokenText, CultureInfo.InvariantCulture, out var parsed) ? parsed : 0;
        return Of(resource, token);
    }

    /// <summary>
    /// Returns a reporter for the instance of a resource that was started with the given fencing token.
    /// </summary>
    public HealthReporter Of(string resource, ulong token) => new(_link, resource, token);

    /// <summary>
    /// Returns the first failure of a resource since its cleanup or the start of the node, and the latest failures,
    /// with their evidence. For administrators.
    /// </summary>
    /// <param name="resource">The resource's id.</param>
    /// <param name="follow">Whether to continue with every later agent action and failure, until cancelled.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="RequestRefusedException">There is no such resource.</exception>
    /// <exception cref="NodeUnavailableException">The node has ended.</exception>
    public async IAsyncEnumerable<TraceEntry> TraceAsync(
        string resource, bool follow = false, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        using var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.SendAsync(new TraceResource(resource, follow), cancellation).ConfigureAwait(false);
        do
        {
            if (await connection.ReadAsync(cancellation).ConfigureAwait(false) is not { Answer: ResourceTraced traced })
                throw new NodeUnavailableException(connection.WhyUnanswered);
            if (!traced.Exists) throw new RequestRefusedException($"there is no resource '{resource}'");
            foreach (var entry in traced.Entries) yield return entry;
        }
        while (follow);
    }

    IHealthReporter IClusterHealth.Of(string? resource) => Of(resource);

    IHealthReporter IClusterHealth.Of(string resource, ulong token) => Of(resource, token);
}
