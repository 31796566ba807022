using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>
/// Finds the local node's socket: the one that <c>OCF_SOCKET</c> names, or else that of the only node on this machine.
/// </summary>
internal static class NodeSocket
{
    public const string InstalledClusterFile = "/etc/ocf/cluster.yaml";

    /// <summary>Where <c>ocf cluster dev</c> keeps the cluster of this user; null without a home.</summary>
    public static string? DevelopmentFolder
    {
        get
        {
            // A variable counts only if it holds an absolute path.
            if (Environment.GetEnvironmentVariable("XDG_STATE_HOME") is ['/', ..] state)
                return Path.Combine(state, "ocf", "dev");
            if (Environment.GetEnvironmentVariable("HOME") is ['/', ..] home)
                return Path.Combine(home, ".local/state/ocf/dev");
            return null;
        }
    }

    /// <summary>
    /// Whether the default socket belongs to a node that is configured on this machine, running or not.
    /// </summary>
    public static bool BelongsToInstalledNode =>
        string.IsNullOrEmpty(Environment.GetEnvironmentVariable("OCF_SOCKET")) && File.Exists(InstalledClusterFile);

    /// <summary>Returns the path of the link that points to a running node of a development cluster.</summary>
    public static string GetLinkPath(string developmentFolder) => Path.Combine(developmentFolder, "node.sock");

    /// <summary>
    /// Returns the sockets of this machine's nodes, or else that of a development cluster. The latter is never used on
    /// a machine with a configured node, because while that node is down its clients would get their locks from another
    /// cluster.
    /// </summary>
    public static string[] FindAll()
    {
        if (Directory.Exists(ClientFrames.SocketFolder))
        {
            var sockets = Directory.GetFiles(ClientFrames.SocketFolder, "*.sock");
            if (sockets.Length > 0) return sockets;
        }

        if (DevelopmentFolder is { } folder && File.Exists(GetLinkPath(folder)) && !File.Exists(InstalledClusterFile))
            return [GetLinkPath(folder)];
        return [];
    }

    public static string Find()
    {
        if (Environment.GetEnvironmentVariable("OCF_SOCKET") is { Length: > 0 } named) return named;
        var sockets = FindAll();
        return sockets switch
        {
            [var only] => only,
            [] => throw new NodeUnavailableException(
                $"no node runs on this machine: there is no socket in {ClientFrames.SocketFolder}; start one with "
                + "'ocf node run', or name its socket in OCF_SOCKET"),
            _ => throw new NodeUnavailableException(
                $"several nodes run on this machine ({string.Join(", ", sockets.Order(StringComparer.Ordinal))}); name "
                + "the socket of one in OCF_SOCKET"),
        };
    }
}
