using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The addresses of the host names in a cluster file. The last answer for each name is kept on disk, so a node starts
/// and runs without a name service.
/// </summary>
internal sealed class HostNames
{
    /// <summary>Former arbiters are kept too, since a view may need their vote.</summary>
    private const int MaxArbiters = 256;

    private static readonly TimeSpan LookupTimeout = TimeSpan.FromSeconds(3);

    private readonly ConcurrentDictionary<string, IPAddress[]> _known = new();
    private readonly Dictionary<string, Task<IPAddress[]>> _lookups = [];
    private readonly string? _file;
    private readonly Lock _saving = new();

    // By HOST:PORT, the latest last. An arbiter may have the name of a node, whose address it must not change.
    private volatile (string Key, IPAddress Address)[] _arbiters = [];
    private string _ofNodes = "";
    private string _saved = "";

    /// <param name="dataDirectory">Null to remember nothing.</param>
    public HostNames(string? dataDirectory)
    {
        _file = dataDirectory is null ? null : Path.Combine(dataDirectory, "addresses");
        if (File.Exists(_file)) _saved = File.ReadAllText(_file);
        // A damaged line costs only a lookup.
        foreach (var line in _saved.Split('\n'))
        {
            if (line.Split(' ') is not [var name, .. [_, ..] addresses] || addresses.Any(IsName)) continue;
            if (name.Contains(':')) _arbiters = [.. _arbiters, (name, IPAddress.Parse(addresses[0]))];
            else
            {
                _known[name] = [.. addresses.Select(IPAddress.Parse)];
                _ofNodes = $"{_ofNodes}{line}\n";
            }
        }
    }

    /// <summary>Resolves a name. It may block indefinitely.</summary>
    public Func<string, IPAddress[]> Resolver { get; init; } = AddressInfo.Resolve;

    public AddressChoice Choice { get; init; } = AddressChoice.OfThisMachine;

    public TimeProvider Time { get; init; } = TimeProvider.System;

    public static IEnumerable<string> NamesOf(ClusterConfiguration cluster, NodeSet nodes) =>
        nodes.Select(node => cluster.Nodes[node.Index]).SelectMany(node => node.Addresses).Where(IsName).Distinct();

    public static string NotResolved(string name) =>
        $"the host name '{name}' does not resolve to an address that other machines can reach; add it to DNS or "
        + "/etc/hosts (127.0.1.1 does not count), or use an IP address";

    /// <summary>Returns the addresses of an IP literal or a known name, in the same order on all nodes.</summary>
    public IPAddress[] AddressesOf(string host) =>
        IPAddress.TryParse(host, out var literal) ? [literal] : _known.GetValueOrDefault(host, []);

    public string[] UnknownOf(ClusterConfiguration cluster) =>
        [.. NamesOf(cluster, cluster.AllNodes).Where(name => !_known.ContainsKey(name))];

    /// <summary>
    /// Looks up the names whose remembered addresses do not suffice: unknown names, and this node's own if the machine
    /// has lost that address.
    /// </summary>
    public Task PrepareAsync(ClusterConfiguration cluster, NodeId self) => LookUpAsync(
        NamesOf(cluster, NodeSet.Of(self)).Where(name => !IsLocal(AddressesOf(name))).Union(UnknownOf(cluster)));

    /// <summary>
    /// Looks up the nodes that are silent, and this one if all are. A node in contact keeps its address, so that a
    /// wrong answer cannot split the cluster.
    /// </summary>
    /// <returns>Whether an address has changed.</returns>
    public async Task<bool> RefreshAsync(ClusterConfiguration cluster, NodeId self, NodeSet heard)
    {
        var silent = NamesOf(cluster, cluster.AllNodes).Except(NamesOf(cluster, heard & cluster.AllNodes));
        string[] own = [.. NamesOf(cluster, NodeSet.Of(self))];
        var changes = await Task.WhenAll(
            LookUpAsync(silent.Except(own).Union(UnknownOf(cluster))),
            LookUpAsync(heard.IsEmpty ? own : [], mustBeLocal: true)).ConfigureAwait(false);
        return changes.Contains(true);
    }

    /// <summary>A name that gets no answer in time keeps its addresses.</summary>
    /// <returns>Whether an address has changed.</returns>
    public async Task<bool> LookUpAsync(IEnumerable<string> names, bool mustBeLocal = false)
    {
        var lookups = names.ToDictionary(name => name, Begin);
        Task all = Task.WhenAll(lookups.Values);
        await all.WaitAsync(LookupTimeout, Time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var hasChanged = false;
        foreach (var (name, lookup) in lookups.Where(each => each.Value.IsCompleted))
        {
            lock (_lookups) _lookups.Remove(name);
            var found = await lookup.ConfigureAwait(false);
            if (found.Length == 0 || (mustBeLocal && !IsLocal(found))) continue;
            hasChanged |= !found.SequenceEqual(AddressesOf(name));
            _known[name] = found;
        }

        return hasChanged;
    }

    /// <summary>A node that gets a name which does not resolve here stays reachable at its former address.</summary>
    public void Inherit(ClusterConfiguration previous, ClusterConfiguration next)
    {
        foreach (var node in previous.AllNodes & next.AllNodes)
        foreach (var (old, host) in previous.Nodes[node.Index].Addresses.Zip(next.Nodes[node.Index].Addresses))
            if (IsName(host) && AddressesOf(old) is [_, ..] addresses)
                _known.TryAdd(host, addresses);
    }

    /// <summary>Returns the end points of all nodes from the remembered addresses, without any lookup.</summary>
    /// <exception cref="ConfigurationFault">This node has no address.</exception>
    public EndPoints EndPointsOf(ClusterConfiguration cluster, NodeId self) =>
        new([.. Enumerable.Range(0, cluster.NetworkCount).Select(network => EndPointsIn(network, cluster, self))])
        {
            Nodes = cluster.AllNodes,
        };

    public void Save(ClusterConfiguration cluster)
    {
        var text = string.Concat(NamesOf(cluster, cluster.AllNodes).Where(_known.ContainsKey)
            .Select(name => $"{name} {string.Join(' ', AddressesOf(name).AsEnumerable())}\n"));
        lock (_saving)
        {
            _ofNodes = text;
            Write();
        }
    }

    /// <summary>Where that arbiter has last proved its identity; null if it never has.</summary>
    public IPAddress? LastOf(ArbiterAddress arbiter) =>
        Array.Find(_arbiters, each => each.Key == KeyOf(arbiter)).Address;

    /// <summary>Persists the address at which an arbiter was reached. Blocks on the disk.</summary>
    public void Remember(ArbiterAddress arbiter, IPAddress address)
    {
        if (!IsName(arbiter.Host) || address.Equals(LastOf(arbiter))) return;
        lock (_saving)
        {
            var others = _arbiters.Where(each => each.Key != KeyOf(arbiter)).TakeLast(MaxArbiters - 1);
            _arbiters = [.. others, (KeyOf(arbiter), address)];
            try
            {
                Write();
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                // The next Save tries again, and reports it.
            }
        }
    }

    private static string KeyOf(ArbiterAddress arbiter) => $"{arbiter.Host}:{arbiter.Port}";

    private static bool IsName(string host) => !IPAddress.TryParse(host, out _);

    private static bool IsLocal(IPAddress[] addresses) => addresses.Any(NodeSocket.IsLocal);

    private void Write()
    {
        var text = _ofNodes + string.Concat(_arbiters.Select(each => $"{each.Key} {each.Address}\n"));
        if (_file is not null && text != _saved) DurableFile.Replace(_file, Encoding.UTF8.GetBytes(text));
        _saved = text;
    }

    /// <summary>A network has one address family: that of its IP addresses, or else that of this node.</summary>
    private IPEndPoint?[] EndPointsIn(int network, ClusterConfiguration cluster, NodeId self)
    {
        string[] hosts = [.. cluster.Nodes.Select(node => node.Addresses.ElementAtOrDefault(network) ?? "")];
        var model = hosts.FirstOrDefault(host => !IsName(host), hosts[self.Index]);
        var family = AddressesOf(model).FirstOrDefault()?.AddressFamily;
        var candidates = Array.ConvertAll(
            hosts, host => Array.FindAll(AddressesOf(host), each => each.AddressFamily == family || !IsName(host)));
        var all = new IPEndPoint?[hosts.Length];
        foreach (var (index, chosen) in Choice.Among(candidates, self.Index).Index())
            if (chosen is { } address)
                all[index] = new(address, cluster.Nodes[index].Port is > 0 and var port
                    ? port
                    : NodeConfiguration.DefaultPort);
        return all[self.Index] is null ? throw new ConfigurationFault(NotResolved(hosts[self.Index])) : all;
    }

    /// <summary>
    /// Starts a lookup, unless one is pending for that name. A lookup cannot be cancelled, so it has its own thread. An
    /// answer that comes too late is used by the next call.
    /// </summary>
    private Task<IPAddress[]> Begin(string name)
    {
        lock (_lookups)
            return _lookups[name] = _lookups.GetValueOrDefault(name) ?? Task.Factory.StartNew(
                () => Resolve(name), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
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
