using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>Sends one request on a connection of its own, and collects all its answers.</summary>
internal static class WholeCall
{
    /// <summary>
    /// Sends a read-only request, and throws if the node does not answer it completely. Returns all parts of the
    /// answer, and the node's view and quorum (<c>Standing</c>) as of the last part.
    /// </summary>
    public static async Task<(IReadOnlyList<T> Parts, Standing Standing)> CallAsync<T>(
        this INodeLink link, ClientRequest request, CancellationToken cancellation)
        where T : ClientAnswer =>
        await link.TryCallAsync<T>(request, cancellation).ConfigureAwait(false)
        ?? throw new NodeUnavailableException(link.WhyUnanswered);

    /// <summary>Sends a request. Returns null if the connection ends before the last answer.</summary>
    public static async Task<(IReadOnlyList<T> Parts, Standing Standing)?> TryCallAsync<T>(
        this INodeLink link, ClientRequest request, CancellationToken cancellation, TimeSpan? timeout = null)
        where T : ClientAnswer
    {
        using var connection = await link.Node.OpenAsync(timeout ?? TimeSpan.MaxValue, cancellation)
            .ConfigureAwait(false);
        await connection.SendAsync(request, cancellation).ConfigureAwait(false);
        var parts = new List<T>();
        while (await connection.ReadAnyAsync(cancellation).ConfigureAwait(false) is { } response)
        {
            // Call number zero means that the node could not decode the request, so it must run an earlier release.
            if (response is { Call: 0, Status: ClientStatus.Invalid }) throw RequestRefusedException.ByEarlierRelease();
            if (Connection.EnsureAccepted(response)?.Answer is not T part) break;
            parts.Add(part);
            if (response.IsLast) return (parts, response.Standing);
        }

        return null;
    }
}
