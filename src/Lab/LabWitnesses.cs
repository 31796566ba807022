using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// The arbiters, quorum disks and heuristics that stand in for those of a scenario, and their faults. A disk is a file,
/// which each node reaches by a link of its own. No host, device or command that a scenario names is ever used.
/// </summary>
internal sealed class LabWitnesses(LabShell shell, LabNode[] nodes, string folder, ClusterKey key)
{
    /// <summary>The name of a link in a node's shared folder. While it exists, the node's heuristics fail.</summary>
    private const string FailingHeuristicsLink = "heuristics-fail";

    private readonly Dictionary<string, LabArbiter> _arbiters = [];
    private readonly Dictionary<string, string> _disks = [];
    private readonly List<WitnessFault> _faults = [];

    /// <summary>Returns why the lab cannot inject a fault, or null if it can.</summary>
    public static string? WhyUnsupported(WitnessFault fault, ClusterConfiguration cluster) => fault.Kind switch
    {
        WitnessFaultKind.Slow => "nothing here delays packets or disks; 'how: cut' can be done",
        WitnessFaultKind.CrashOnWrite => "nothing here stops a witness just after a write; 'how: down' can be done",
        WitnessFaultKind.Hang when cluster.Quorum.Device is null => "no disk hangs here; 'how: cut' can be done",
        _ => null,
    };

    /// <summary>
    /// Returns the options with the lab's witnesses in place of the scenario's. Each is created on first use.
    /// </summary>
    public QuorumOptions SubstituteWitnesses(QuorumOptions quorum)
    {
        if (quorum.Device is { } device)
            quorum = quorum with
            {
                Device = device with { Arbiter = GetOrCreateArbiter(device.Arbiter.Host),
                    Heuristics = SubstituteHeuristics(device) },
            };
        if (quorum.Disk is { } disk)
            quorum = quorum with
            {
                Disk = disk with { Devices = [.. disk.Devices.Select(GetOrCreateDisk)],
                    Heuristics = SubstituteHeuristics(disk) },
            };
        if (quorum.Witness is not null) ApplyFaults();
        return quorum;
    }

    /// <summary>Injects a fault, and returns an action that ends it.</summary>
    public Action InjectFault(WitnessFault fault)
    {
        if (fault.Kind == WitnessFaultKind.Wipe)
        {
            foreach (var (_, arbiter) in _arbiters.Where(each => fault.Affects(each.Key))) arbiter.Wipe();
            foreach (var (_, file) in _disks.Where(each => fault.Affects(each.Key))) Initialise(file);
        }
        else
        {
            _faults.Add(fault);
        }

        ApplyFaults();
        return () =>
        {
            if (_faults.Remove(fault)) ApplyFaults();
        };
    }

    private static HeuristicsOptions SubstituteHeuristics(WitnessOptions witness) => witness.Heuristics with
    {
        Commands =
        [
            .. from command in witness.Heuristics.Commands
               select KeyValuePair.Create(command.Key, $"test ! -L {LabNode.SharedInside}/{FailingHeuristicsLink}"),
        ],
    };

    private static void CreateOrDeleteLink(LabNode node, string name, string target, bool exists)
    {
        var link = new FileInfo(Path.Combine(Directory.CreateDirectory(node.SharedFolder).FullName, name));
        if (!exists) link.Delete();
        else if (link.LinkTarget is null) link.CreateAsSymbolicLink(target);
    }

    private ArbiterAddress GetOrCreateArbiter(string host)
    {
        var number = _arbiters.Count;
        if (!_arbiters.ContainsKey(host))
            _arbiters[host] = new(shell, $"{folder}/arbiter-{number}", ArbiterAddress.DefaultPort + number, key);
        return _arbiters[host].Address;
    }

    private string GetOrCreateDisk(string device)
    {
        if (_disks.TryAdd(device, $"{folder}/quorum-disk-{_disks.Count}"))
        {
            File.WriteAllBytes(_disks[device], new byte[QuorumDiskFile.MinBytes]);
            Initialise(_disks[device]);
        }

        return $"{LabNode.SharedInside}/{Path.GetFileName(_disks[device])}";
    }

    private void Initialise(string file) => new QuorumDiskFile(file, key.Name).Initialise(overwrite: true);

    /// <summary>Whether the named witness has such a fault for the node or, without a node, for all nodes.</summary>
    private bool HasFault(WitnessFaultKind kind, string name, NodeId? node = null) =>
        _faults.Exists(fault => fault.Kind == kind && fault.Affects(name, node));

    /// <summary>
    /// Whether to drop the node's packets to and from an arbiter. A hang for all nodes pauses the arbiter's process. A
    /// hang for only some nodes drops their packets instead, which TCP retransmits when the fault ends.
    /// </summary>
    private bool IsCut(string host, NodeId node) => HasFault(WitnessFaultKind.Cut, host, node)
        || (HasFault(WitnessFaultKind.Hang, host, node) && !HasFault(WitnessFaultKind.Hang, host));

    /// <summary>Makes the arbiter processes, the packet filter and the nodes' links match the current faults.</summary>
    private void ApplyFaults()
    {
        var rules = "";
        foreach (var (host, arbiter) in _arbiters)
        {
            if (HasFault(WitnessFaultKind.Down, host)) arbiter.Kill();
            else arbiter.Run(isPaused: HasFault(WitnessFaultKind.Hang, host));
            foreach (var node in nodes.Where(node => IsCut(host, node.Id)))
            {
                var address = LabNetwork.AddressOf(node.Id, network: 0);
                var port = arbiter.Address.Port;
                rules += $"ip saddr {address} tcp dport {port} drop; ip daddr {address} tcp sport {port} drop; ";
            }
        }

        // Replace the whole nftables table. It is declared first, so that deleting it cannot fail.
        shell.Run(
            "nft 'table ip arbiters; delete table ip arbiters; table ip arbiters { "
            + $"chain in {{ type filter hook input priority 0; {rules}}}; "
            + $"chain out {{ type filter hook output priority 0; {rules}}}; }}'");

        // A node's heuristics fail while its marker link exists, and it reaches a disk only while that link exists.
        foreach (var node in nodes)
        {
            var nodeFaults = _faults.Where(fault => fault.AffectedNodes?.Contains(node.Id) ?? true).ToList();
            var hasFailingHeuristics = nodeFaults.Exists(fault => fault.Kind == WitnessFaultKind.Heuristics);
            CreateOrDeleteLink(node, FailingHeuristicsLink, "/dev/null", hasFailingHeuristics);
            foreach (var (device, file) in _disks)
            {
                var isUnreachable = nodeFaults.Exists(
                    fault => fault.Kind != WitnessFaultKind.Heuristics && fault.Affects(device, node.Id));
                CreateOrDeleteLink(node, Path.GetFileName(file), file, exists: !isUnreachable);
            }
        }
    }
}
