using System.Net;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Makes a starting daemon wait for its address. At boot the address may appear late because of DHCP, hot plugging,
/// duplicate address detection or a name service. If the daemon exited instead, it would stay down until an operator
/// started it.
/// </summary>
/// <param name="stopRequested">Completes when the daemon is asked to stop, which ends the wait.</param>
internal sealed class AddressWait(NodeLog log, Task stopRequested)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// Whether the daemon has other addresses to fall back on. If so, a missing address is an error and is not waited
    /// for.
    /// </summary>
    public bool HasFallback { get; init; }

    /// <summary>Returns an error message if this machine has none of the addresses, and otherwise null.</summary>
    public static string? WhyAbsent(params IPEndPoint[] own) => own.All(each => NodeSocket.IsAbsent(each.Address))
        ? $"no interface of this machine has the address {string.Join(" or ", own.Select(each => each.Address))}"
        : null;

    /// <summary>
    /// Returns why the node cannot listen on its addresses, or null if it can. Resolves its host names if necessary.
    /// </summary>
    public static async Task<string?> WhyAbsentAsync(HostNames hosts, ClusterConfiguration cluster, NodeId self)
    {
        await hosts.PrepareAsync(cluster, self).ConfigureAwait(false);
        var ownNames = HostNames.GetHostNames(cluster, NodeSet.Of(self));
        var unresolved = ownNames.Intersect(hosts.UnresolvedNames(cluster)).FirstOrDefault();
        if (unresolved is not null) return HostNames.DescribeUnresolved(unresolved);
        return WhyAbsent(hosts.EndPointsOf(cluster, self).Of(self));
    }

    /// <summary>
    /// Determines which node this machine is. Returns null if the daemon was asked to stop while waiting.
    /// </summary>
    public async Task<NodeId?> IdentifyAsync(ClusterConfiguration cluster, NodeProcessOptions options)
    {
        if (options.Node is not null) return Identity.Resolve(cluster, options.Node, options.ConfigPath);
        var resolved = new HostNames(dataDirectory: null);
        var found = NodeSet.Empty;
        if (!await WaitUntilAsync(FindAsync).ConfigureAwait(false)) return null;
        if (found.Count == 1) return found.Lowest;
        throw new ConfigurationFault($"{options.ConfigPath}: {Identity.DescribeUnknownIdentity(cluster, found)}");

        async Task<string?> FindAsync()
        {
            found = await Identity.FindAsync(cluster, options.DataDirectory, resolved).ConfigureAwait(false);
            return found.IsEmpty ? Identity.DescribeUnknownIdentity(cluster, found) : null;
        }
    }

    /// <summary>Repeats a check until it succeeds, and logs each new reason for the wait.</summary>
    /// <param name="check">Returns a description of what is missing, or null when the wait is over.</param>
    /// <returns>False if the daemon was asked to stop meanwhile.</returns>
    public async Task<bool> WaitUntilAsync(Func<Task<string?>> check)
    {
        string? lastReason = null;
        while (await check().ConfigureAwait(false) is { } why)
        {
            if (HasFallback) throw new ConfigurationFault(why);
            if (why != lastReason)
            {
                log.Warning("start", $"waiting for an address: {why}");
                SystemdNotifier.NotifyWaiting($"waiting for an address: {why}");
            }

            lastReason = why;
            if (await Task.WhenAny(stopRequested, Task.Delay(Interval)).ConfigureAwait(false) == stopRequested)
                return false;
        }

        if (lastReason is not null) log.Notice("start", "the address has come");
        return true;
    }
}
