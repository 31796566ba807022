using System.CommandLine;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>The node of this machine, as commands reach it: through its control socket.</summary>
internal static class LocalNode
{
    /// <summary>A node answers within milliseconds; one that does not is stuck.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    public static Option<string?> SocketOption() => new("--socket")
    {
        Description = $"The node's control socket (default: the one in {ClientFrames.SocketFolder})",
        HelpName = "PATH",
    };

    public static Task<ClusterStatus> StatusAsync(string? socket, CancellationToken stop) =>
        CallAsync(socket, (node, limit) => node.GetStatusAsync(GetStatus.InteractiveTimeout, null, limit), stop);

    /// <param name="explain">A resource or group whose placement the status is to explain; empty for none.</param>
    public static Task<ClusterStatus> StatusWithFactsAsync(string? socket, string explain, CancellationToken stop) =>
        CallAsync(socket, (node, limit) => ClusterStatus.GetWithFactsAsync(node, explain, limit), stop);

    public static ClusterStatus Status(string? socket, CancellationToken stop = default) =>
        StatusAsync(socket, stop).GetAwaiter().GetResult();

    /// <summary>The name of a node as the cluster spells it.</summary>
    public static string Spell(this ClusterStatus status, string node) =>
        NodeName.AsIn(status.Nodes.Select(each => each.Name), node);

    /// <summary>Asks what a node answers at once, and turns a failure into its exit code.</summary>
    public static async Task<T> CallAsync<T>(
        string? socket, Func<Cluster, CancellationToken, Task<T>> call, CancellationToken stop)
    {
        var path = PathOf(socket);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(Timeout);
        try
        {
            return await call(new Cluster(path), limit.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            throw new CommandFailure(ExitCode.NotConnected, $"the node at {path} does not answer");
        }
        catch (NodeUnavailableException)
        {
            throw NoNode(path);
        }
        catch (Exception fault) when (ExitCode.Of(fault) is { } code)
        {
            throw new CommandFailure(code, fault.Message);
        }
    }

    /// <summary>The socket of the node that is meant; <c>OCF_SOCKET</c> names it as it does for programs.</summary>
    public static string PathOf(string? socket)
    {
        if (socket is not null) return socket;
        if (Environment.GetEnvironmentVariable("OCF_SOCKET") is { Length: > 0 } named) return named;
        return NodeSocket.FindAll().Min(StringComparer.Ordinal) ?? throw new CommandFailure(
            ExitCode.NotConnected,
            $"no node runs on this machine (there is no socket in {ClientFrames.SocketFolder}); " +
            "start one with 'systemctl start ocf' or 'ocf node run', make a cluster with 'ocf cluster init', " +
            "or name its socket with --socket");
    }

    public static CommandFailure NoNode(string path) => new(ExitCode.NotConnected, $"no node listens on {path}");

    /// <summary>Who gives the order: behind <c>sudo</c> stands a person.</summary>
    public static string Operator()
    {
        var person = Environment.GetEnvironmentVariable("SUDO_USER");
        var user = person is null or "" ? Environment.UserName : $"{person} as {Environment.UserName}";
        return $"{user} on {Environment.MachineName}";
    }
}
