namespace Ocf.Client;

/// <summary>
/// Access to the node on this machine, which is all that a service needs from its <see cref="Cluster"/>.
/// </summary>
internal interface INodeLink
{
    ClusterOptions Options { get; }

    NodeConnector Node { get; }

    /// <summary>The clock of the leases of elections.</summary>
    TimeProvider Time { get; }

    /// <summary>The message for a call whose connection has ended.</summary>
    string WhyUnanswered => this.WithSocketPath("the node ended before it answered, or is frozen");
}

/// <summary>Helpers for connecting through an <c>INodeLink</c>.</summary>
internal static class NodeLinkExtensions
{
    public static Task<Connection> ConnectAsync(this INodeLink link, CancellationToken cancellation) =>
        link.Node.OpenAsync(cancellation);

    /// <summary>Connects, or returns null if no node answers.</summary>
    public static async Task<Connection?> TryConnectAsync(this INodeLink link, CancellationToken cancellation)
    {
        try
        {
            return await link.ConnectAsync(cancellation).ConfigureAwait(false);
        }
        catch (NodeUnavailableException)
        {
            return null;
        }
    }

    /// <summary>Connects as soon as a node answers, within <see cref="ClusterOptions.ConnectTimeout"/>.</summary>
    public static Task<Connection> WaitForNodeAsync(this INodeLink link, CancellationToken cancellation) =>
        link.Node.RetryAsync(link.Node.OpenSessionAsync, link.Node.WaitLimit, cancellation);

    /// <summary>
    /// Prefixes a message with the socket's path, because a wrong path is more common than a faulty node.
    /// </summary>
    public static string WithSocketPath(this INodeLink link, string message) => $"{link.Node.Path}: {message}";
}
