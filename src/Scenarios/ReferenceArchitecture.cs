using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Generates scenarios that put a cluster from <c>samples/architectures</c> under everyday faults and commands.
/// Randomly generated clusters are combinations that hardly anyone deploys, so the reference architectures get half of
/// the seeds of a swarm. Their cluster files are embedded in this assembly.
/// </summary>
internal sealed class ReferenceArchitecture
{
    private const string ResourceNamePrefix = "Ocf.Architectures.";

    private const string FaultMix =
        "crash, power-off, fast-reboot, blackout, kill, pause, partition, flap, lossy-link, slow-disk, resource-die, "
        + "agent-fail, restart, leave, standby, move, ban, disable, cleanup, maintenance, maintenance-mode, "
        + "set-parameter, fence, slow-cpu, agent-hang";

    private static readonly ReferenceArchitecture[] All =
    [
        .. from embeddedFileName in typeof(ReferenceArchitecture).Assembly.GetManifestResourceNames()
            .Order(StringComparer.Ordinal)
           where embeddedFileName.StartsWith(ResourceNamePrefix, StringComparison.Ordinal)
           select new ReferenceArchitecture(embeddedFileName),
    ];

    private readonly ClusterConfiguration _cluster;
    private readonly YamlNode _clusterYaml;

    private ReferenceArchitecture(string embeddedFileName)
    {
        using var stream =
            typeof(ReferenceArchitecture).Assembly.GetManifestResourceStream(embeddedFileName) ?? Stream.Null;
        // The samples call their IP address "vip". Rename it, because the claims and workloads of a scenario with a
        // generated cluster rely on a resource named "g1".
        var text = new StreamReader(stream).ReadToEnd().Replace("vip", "g1", StringComparison.Ordinal);
        _cluster = ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), embeddedFileName).Value?.Cluster
            ?? throw new InvariantViolation($"{embeddedFileName} is no cluster file");
        _clusterYaml = SimulatedCluster.BuildTree(_cluster, DeviceModels.Measured);
    }

    /// <summary>
    /// Returns the architecture for a seed. Even seeds cycle through the architectures, and odd seeds get null.
    /// </summary>
    public static ReferenceArchitecture? ForSeed(ulong seed) =>
        seed % 2 == 0 ? All[seed / 2 % (ulong)All.Length] : null;

    /// <summary>Puts this architecture's cluster into a scenario file, and adds faults that suit it.</summary>
    public ScenarioDraft CreateDraft(YamlMapping file, IChoices choices)
    {
        var draft = new ScenarioDraft(file.With("cluster", _clusterYaml), choices, features: []);
        if (!draft.MayChooseFaults) return draft;

        // Choose the kinds of random fault. Fence devices (other than a plain watchdog) and a witness can fail too.
        var switchFaults = _cluster.Fencing.Any(each => each.IsShared) ? ", switch-error, switch-hang" : "";
        var witnessFaults = _cluster.Quorum.Witness is null ? "" : ", witness-down, witness-cut";
        draft.SetOnChaosIfAbsent("mix", $"[{FaultMix}{switchFaults}{witnessFaults}]");

        // After the random faults, "heal-all" repairs every node, and "heal-core" only enough nodes for a quorum.
        var finalStep = new RandomSource(choices, "architecture", "end").OneOf("heal-all", "heal-core");
        draft.SetOnChaosIfAbsent("then", finalStep);
        foreach (var clone in _cluster.Resources.Where(each => each.IsPromotable))
            draft.AddStep(
                $"at: 5s..{Scenarios.ScenarioDraft.WorkloadEnd}, switchover: {{resource: {clone.Id}, to: random}}");

        // If everything was repaired, one long fault follows, to test that the services are available during it.
        if (finalStep == "heal-all" && draft.ExpectsInvariant(ServicesTestbed.ServedDuringFaults.Word))
            new LastingFaultGenerator(_cluster, new RandomSource(choices, "architecture", "lasting"))
                .AddRandomFault(draft);
        return draft;
    }
}
