namespace Ocf.Client;

/// <summary>The way to the node on this machine. It is all that a service needs of its <see cref="Cluster"/>.</summary>
internal interface INodeLink
{
    ClusterOptions Options { get; }

    NodeConnector Node { get; }

    /// <summary>The clock of the leases of elections.</summary>
    TimeProvider Time { get; }

    /// <summary>The message for a call whose connection has ended.</summary>
    string WhyUnanswered => this.AtNode("the node ended before it answered, or is frozen");
}

internal static class NodeLinks
{
    public static Task<Connection> ConnectAsync(this INodeLink link, CancellationToken cancellation) =>
        link.Node.OpenAsync(cancellation);

    /// <summary>Null if no node answers.</summary>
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

    /// <summary>Begins a message with the path of the socket, which is wrong more often than the node.</summary>
    public static string AtNode(this INodeLink link, string message) => $"{link.Node.Path}: {message}";
}
