using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Resolves and caches the host names in a cluster file. The last answer for each name is saved on disk, so that a node
/// starts and runs without a name service. Each line of that file has a name and its addresses, separated by spaces. An
/// arbiter's name has the form HOST:PORT.
/// </summary>
internal sealed class HostNames
{
    /// <summary>
    /// The most arbiters that are remembered. An arbiter that the cluster file no longer names is kept too, because a
    /// view may still need its vote.
    /// </summary>
    private const int MaxArbiters = 256;

    private static readonly TimeSpan LookupTimeout = TimeSpan.FromSeconds(3);

    private readonly ConcurrentDictionary<string, IPAddress[]> _addressesByName = new();

    // The lookups that are running, or whose answer has not been used yet, by host name.
    private readonly Dictionary<string, Task<IPAddress[]>> _lookups = [];
    private readonly string? _file;
    private readonly Lock _saveLock = new();

    // Keyed by HOST:PORT, the most recent last. They are kept apart from the nodes' names, because an arbiter may have
    // the name of a node, whose address it must not change.
    private volatile (string Key, IPAddress Address)[] _arbiters = [];

    // The lines of the file that describe nodes, and the whole file as it was last read or written.
    private string _nodeLines = "";
    private string _savedText = "";

    /// <param name="dataDirectory">Null to remember nothing.</param>
    public HostNames(string? dataDirectory)
    {
        _file = dataDirectory is null ? null : Path.Combine(dataDirectory, "addresses");
        if (File.Exists(_file)) _savedText = File.ReadAllText(_file);
        foreach (var line in _savedText.Split('\n')) LoadLine(line);
    }

    /// <summary>Resolves a name. It may block indefinitely.</summary>
    public Func<string, IPAddress[]> Resolver { get; init; } = AddressInfo.Resolve;

    /// <summary>Chooses one address for a node whose name has several.</summary>
    public AddressSelector Selector { get; init; } = AddressSelector.OfThisMachine;

    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Returns the distinct addresses of these nodes that are host names rather than IP literals.</summary>
    public static IEnumerable<string> GetHostNames(ClusterConfiguration cluster, NodeSet nodes) =>
        nodes.Select(node => cluster.Nodes[node.Index]).SelectMany(node => node.Addresses).Where(IsHostName).Distinct();

    public static string DescribeUnresolved(string name) =>
        $"the host name '{name}' does not resolve to an address that other machines can reach; add it to DNS or "
        + "/etc/hosts (127.0.1.1 does not count), or use an IP address";

    /// <summary>Returns the addresses of an IP literal or a known name, in the same order on all nodes.</summary>
    public IPAddress[] AddressesOf(string host) =>
        IPAddress.TryParse(host, out var literal) ? [literal] : _addressesByName.GetValueOrDefault(host, []);

    public string[] UnresolvedNames(ClusterConfiguration cluster) =>
        [.. GetHostNames(cluster, cluster.AllNodes).Where(name => !_addressesByName.ContainsKey(name))];

    /// <summary>
    /// Looks up the names whose remembered addresses do not suffice: unknown names, and this node's own if the machine
    /// has lost that address.
    /// </summary>
    public Task PrepareAsync(ClusterConfiguration cluster, NodeId self)
    {
        var ownNamesWithoutLocalAddress =
            GetHostNames(cluster, NodeSet.Of(self)).Where(name => !IsLocal(AddressesOf(name)));
        return LookUpAsync(ownNamesWithoutLocalAddress.Union(UnresolvedNames(cluster)));
    }

    /// <summary>
    /// Looks up the names of the peers that are not in <paramref name="reachable"/>, and all unresolved names. If no
    /// peer is reachable, it looks up this node's own names too. A node that is in contact keeps its address, so that a
    /// wrong answer from the name service cannot split the cluster.
    /// </summary>
    /// <returns>Whether an address has changed.</returns>
    public async Task<bool> RefreshAsync(ClusterConfiguration cluster, NodeId self, NodeSet reachable)
    {
        var namesOutOfContact =
            GetHostNames(cluster, cluster.AllNodes).Except(GetHostNames(cluster, reachable & cluster.AllNodes));
        string[] ownNames = [.. GetHostNames(cluster, NodeSet.Of(self))];
        var peerLookup = LookUpAsync(namesOutOfContact.Except(ownNames).Union(UnresolvedNames(cluster)));
        var ownLookup = LookUpAsync(reachable.IsEmpty ? ownNames : [], mustBeLocal: true);
        var changes = await Task.WhenAll(peerLookup, ownLookup).ConfigureAwait(false);
        return changes.Contains(true);
    }

    /// <summary>Resolves the names concurrently. A name that gets no answer in time keeps its addresses.</summary>
    /// <param name="mustBeLocal">Ignores an answer that contains no address of this machine.</param>
    /// <returns>Whether an address has changed.</returns>
    public async Task<bool> LookUpAsync(IEnumerable<string> names, bool mustBeLocal = false)
    {
        var lookups = names.ToDictionary(name => name, StartLookup);
        Task allLookups = Task.WhenAll(lookups.Values);
        await allLookups.WaitAsync(LookupTimeout, Time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var hasChanged = false;
        foreach (var (name, lookup) in lookups.Where(each => each.Value.IsCompleted))
        {
            lock (_lookups) _lookups.Remove(name);
            var found = await lookup.ConfigureAwait(false);
            if (found.Length == 0 || (mustBeLocal && !IsLocal(found))) continue;
            hasChanged |= !found.SequenceEqual(AddressesOf(name));
            _addressesByName[name] = found;
        }

        return hasChanged;
    }

    /// <summary>
    /// Gives each new host name that is not resolved yet the addresses of the one that it replaces, so that its node
    /// stays reachable.
    /// </summary>
    public void InheritAddresses(ClusterConfiguration previous, ClusterConfiguration next)
    {
        foreach (var node in previous.AllNodes & next.AllNodes)
        {
            // A node has one host for each network, so hosts at the same position correspond.
            var hostPairs = previous.Nodes[node.Index].Addresses.Zip(next.Nodes[node.Index].Addresses);
            foreach (var (oldHost, newHost) in hostPairs)
                if (IsHostName(newHost) && AddressesOf(oldHost) is [_, ..] addresses)
                    _addressesByName.TryAdd(newHost, addresses);
        }
    }

    /// <summary>Returns the end points of all nodes from the remembered addresses, without any lookup.</summary>
    /// <exception cref="ConfigurationFault">This node has no address.</exception>
    public EndPoints EndPointsOf(ClusterConfiguration cluster, NodeId self) =>
        new([.. Enumerable.Range(0, cluster.NetworkCount).Select(network => EndPointsIn(network, cluster, self))])
        {
            Nodes = cluster.AllNodes,
        };

    /// <summary>Saves the known addresses of the nodes to disk.</summary>
    public void Save(ClusterConfiguration cluster)
    {
        var text = string.Concat(GetHostNames(cluster, cluster.AllNodes).Where(_addressesByName.ContainsKey)
            .Select(name => $"{name} {string.Join(' ', AddressesOf(name).AsEnumerable())}\n"));
        lock (_saveLock)
        {
            _nodeLines = text;
            WriteFile();
        }
    }

    /// <summary>Returns the address at which the arbiter last proved its identity; null if it never has.</summary>
    public IPAddress? LastAddressOf(ArbiterAddress arbiter) =>
        Array.Find(_arbiters, each => each.Key == KeyOf(arbiter)).Address;

    /// <summary>Persists the address at which an arbiter was reached. Blocks on the disk.</summary>
    public void Remember(ArbiterAddress arbiter, IPAddress address)
    {
        if (!IsHostName(arbiter.Host) || address.Equals(LastAddressOf(arbiter))) return;
        lock (_saveLock)
        {
            var others = _arbiters.Where(each => each.Key != KeyOf(arbiter)).TakeLast(MaxArbiters - 1);
            _arbiters = [.. others, (KeyOf(arbiter), address)];
            try
            {
                WriteFile();
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                // The next Save tries again, and reports it.
            }
        }
    }

    private static string KeyOf(ArbiterAddress arbiter) => $"{arbiter.Host}:{arbiter.Port}";

    private static bool IsHostName(string host) => !IPAddress.TryParse(host, out _);

    private static bool IsLocal(IPAddress[] addresses) => addresses.Any(NodeSocket.IsLocal);

    /// <summary>Loads a line of the saved file. A damaged line is skipped, which costs only a lookup.</summary>
    private void LoadLine(string line)
    {
        var fields = line.Split(' ');
        var name = fields[0];
        var addresses = fields[1..];
        if (addresses.Length == 0 || addresses.Any(IsHostName)) return;

        var isArbiter = name.Contains(':');
        if (isArbiter)
        {
            _arbiters = [.. _arbiters, (name, IPAddress.Parse(addresses[0]))];
            return;
        }

        _addressesByName[name] = [.. addresses.Select(IPAddress.Parse)];
        _nodeLines = $"{_nodeLines}{line}\n";
    }

    private void WriteFile()
    {
        var text = _nodeLines + string.Concat(_arbiters.Select(each => $"{each.Key} {each.Address}\n"));
        if (_file is not null && text != _savedText) DurableFile.Replace(_file, Encoding.UTF8.GetBytes(text));
        _savedText = text;
    }

    /// <summary>Returns the end point of each node in one network; null for a node without an address.</summary>
    private IPEndPoint?[] EndPointsIn(int network, ClusterConfiguration cluster, NodeId self)
    {
        string[] hosts = [.. cluster.Nodes.Select(node => node.Addresses.ElementAtOrDefault(network) ?? "")];
        // A network has one address family: that of its first IP literal, or else that of this node's name.
        var referenceHost = hosts.FirstOrDefault(host => !IsHostName(host), hosts[self.Index]);
        var family = AddressesOf(referenceHost).FirstOrDefault()?.AddressFamily;
        // For each node, the addresses to choose from: an IP literal as it is, or a name's addresses of that family.
        var candidates = Array.ConvertAll(
            hosts, host => Array.FindAll(AddressesOf(host), each => each.AddressFamily == family || !IsHostName(host)));
        var endPoints = new IPEndPoint?[hosts.Length];
        foreach (var (index, chosen) in Selector.Choose(candidates, self.Index).Index())
        {
            if (chosen is null) continue;
            var configuredPort = cluster.Nodes[index].Port;
            var port = configuredPort > 0 ? configuredPort : NodeConfiguration.DefaultPort;
            endPoints[index] = new IPEndPoint(chosen, port);
        }

        if (endPoints[self.Index] is null) throw new ConfigurationFault(DescribeUnresolved(hosts[self.Index]));
        return endPoints;
    }

    /// <summary>
    /// Starts a lookup, unless one is pending for that name. A lookup cannot be cancelled, so it has its own thread. An
    /// answer that comes too late is used by the next call.
    /// </summary>
    private Task<IPAddress[]> StartLookup(string name)
    {
        lock (_lookups)
        {
            if (_lookups.TryGetValue(name, out var pending)) return pending;
            var lookup = Task.Factory.StartNew(
                () => Resolve(name), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            _lookups[name] = lookup;
            return lookup;
        }
    }

    /// <summary>
    /// Resolves a name, and drops link-local and loopback addresses. Debian maps a machine's name to 127.0.1.1, where
    /// no peer would reach it.
    /// </summary>
    private IPAddress[] Resolve(string name) =>
    [
        .. Resolver(name).Distinct()
            .Where(each => !each.IsIPv6LinkLocal && (!IPAddress.IsLoopback(each) || name == "localhost"))
            .OrderBy(each => each.AddressFamily)
            .ThenBy(each => Convert.ToHexString(each.GetAddressBytes()), StringComparer.Ordinal),
    ];
}
