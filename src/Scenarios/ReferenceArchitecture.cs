using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Generates scenarios that put a cluster from <c>samples/architectures</c> under everyday faults and commands.
/// Randomly generated clusters are combinations that hardly anyone deploys, so these clusters get half of the seeds of
/// a sweep.
/// </summary>
internal sealed class ReferenceArchitecture
{
    private const string Prefix = "Ocf.Architectures.";

    private const string Mix =
        "crash, power-off, fast-reboot, blackout, kill, pause, partition, flap, lossy-link, slow-disk, resource-die, "
        + "agent-fail, restart, leave, standby, move, ban, disable, cleanup, maintenance, maintenance-mode, "
        + "set-parameter, fence, slow-cpu, agent-hang";

    private static readonly ReferenceArchitecture[] All =
    [
        .. from name in typeof(ReferenceArchitecture).Assembly.GetManifestResourceNames().Order(StringComparer.Ordinal)
           where name.StartsWith(Prefix, StringComparison.Ordinal)
           select new ReferenceArchitecture(name),
    ];

    private readonly ClusterConfiguration _cluster;
    private readonly YamlNode _written;

    private ReferenceArchitecture(string name)
    {
        using var stream = typeof(ReferenceArchitecture).Assembly.GetManifestResourceStream(name) ?? Stream.Null;
        // Rename the resource, because the rest of the scenario may refer to it as g1.
        var text = new StreamReader(stream).ReadToEnd().Replace("vip", "g1", StringComparison.Ordinal);
        _cluster = ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), name).Value?.Cluster
            ?? throw new InvariantViolation($"{name} is no cluster file");
        _written = SimulatedCluster.Tree(_cluster, DeviceModels.Measured);
    }

    /// <summary>
    /// Returns the architecture for a seed. Even seeds cycle through the architectures, and odd seeds get null.
    /// </summary>
    public static ReferenceArchitecture? Of(ulong seed) => seed % 2 == 0 ? All[seed / 2 % (ulong)All.Length] : null;

    public Draft Draft(YamlMapping file, IChoices choices)
    {
        var draft = new Draft(file.With("cluster", _written), choices, features: []);
        if (!draft.ChoosesFaults) return draft;
        var switches = _cluster.Fencing.Any(each => each.IsShared) ? ", switch-error, switch-hang" : "";
        var witness = _cluster.Quorum.Witness is null ? "" : ", witness-down, witness-cut";
        draft.SuggestToChaos("mix", $"[{Mix}{switches}{witness}]");
        var end = new RandomSource(choices, "architecture", "end").OneOf("heal-all", "heal-core");
        draft.SuggestToChaos("then", end);
        foreach (var clone in _cluster.Resources.Where(each => each.IsPromotable))
            draft.AddStep($"at: 5s..{Scenarios.Draft.End}, switchover: {{resource: {clone.Id}, to: random}}");
        if (end == "heal-all" && draft.NamesInvariant(ServicesTestbed.ServedDuringFaults.Word))
            new LastingFaults(_cluster, new RandomSource(choices, "architecture", "lasting")).AddOneTo(draft);
        return draft;
    }
}
