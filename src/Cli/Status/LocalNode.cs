using System.CommandLine;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Gives commands access to the node on this machine, through its control socket.</summary>
internal static class LocalNode
{
    /// <summary>The timeout of a call. A healthy node answers within milliseconds, so a slower one is stuck.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    public static Option<string?> SocketOption() => new("--socket")
    {
        Description = $"The node's control socket (default: the one in {ClientFrames.SocketFolder})",
        HelpName = "PATH",
    };

    public static Task<ClusterStatus> StatusAsync(string? socket, CancellationToken stop) =>
        CallAsync(
            socket, (node, timeoutToken) =>
                node.GetStatusAsync(GetStatus.InteractiveTimeout, explain: null, timeoutToken), stop);

    /// <param name="explain">A resource or group whose placement the status is to explain; empty for none.</param>
    public static Task<ClusterStatus> StatusWithFactsAsync(string? socket, string explain, CancellationToken stop) =>
        CallAsync(socket, (node, timeoutToken) => ClusterStatus.GetWithFactsAsync(node, explain, timeoutToken), stop);

    public static ClusterStatus Status(string? socket, CancellationToken stop = default) =>
        StatusAsync(socket, stop).GetAwaiter().GetResult();

    /// <summary>Returns a node's name as it is spelled in the cluster's configuration.</summary>
    public static string NormalizeNodeName(this ClusterStatus status, string node) =>
        NodeName.AsIn(status.Nodes.Select(each => each.Name), node);

    /// <summary>
    /// Makes a call that the node answers immediately, and converts a failure into a <c>CommandFailure</c> with the
    /// matching exit code.
    /// </summary>
    public static async Task<T> CallAsync<T>(
        string? socket, Func<Cluster, CancellationToken, Task<T>> call, CancellationToken stop)
    {
        var path = ResolveSocketPath(socket);
        using var timeoutSource = CancellationTokenSource.CreateLinkedTokenSource(stop);
        timeoutSource.CancelAfter(Timeout);
        try
        {
            return await call(new Cluster(path), timeoutSource.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            throw new CommandFailure(ExitCode.NotConnected, $"the node at {path} does not answer");
        }
        catch (NodeUnavailableException)
        {
            throw NoNodeFailure(path);
        }
        catch (Exception fault) when (ExitCode.FromException(fault) is { } code)
        {
            throw new CommandFailure(code, fault.Message);
        }
    }

    /// <summary>
    /// Returns the path of the socket: the given one, else <c>OCF_SOCKET</c> as for any client, else the first one
    /// found on this machine.
    /// </summary>
    public static string ResolveSocketPath(string? socket)
    {
        if (socket is not null) return socket;
        if (Environment.GetEnvironmentVariable("OCF_SOCKET") is { Length: > 0 } environmentPath) return environmentPath;
        return NodeSocket.FindAll().Min(StringComparer.Ordinal) ?? throw new CommandFailure(
            ExitCode.NotConnected,
            $"no node runs on this machine (there is no socket in {ClientFrames.SocketFolder}); " +
            "start one with 'systemctl start ocf' or 'ocf node run', make a cluster with 'ocf cluster init', " +
            "or name its socket with --socket");
    }

    public static CommandFailure NoNodeFailure(string path) => new(ExitCode.NotConnected, $"no node listens on {path}");

    /// <summary>Describes the user who issues the command, including the real user behind <c>sudo</c>.</summary>
    public static string DescribeOperator()
    {
        var sudoUser = Environment.GetEnvironmentVariable("SUDO_USER");
        var user = sudoUser is null or "" ? Environment.UserName : $"{sudoUser} as {Environment.UserName}";
        return $"{user} on {Environment.MachineName}";
    }
}
