using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The settings of a simulated world before any fault is injected. Options marked "Planted" introduce a deliberate
/// defect.
/// </summary>
internal sealed record WorldOptions
{
    public NetworkModel Network { get; init; } = new(LinkQuality.Default, Links: []);

    /// <summary>Defines what is observed and counted in the world.</summary>
    public Testbed Testbed { get; init; } = StandardTestbed.Testbed;

    public SpanDistribution DiskLatency { get; init; } =
        SpanDistribution.Uniform(TimeSpan.FromMicroseconds(200), TimeSpan.FromMilliseconds(2));

    public SpanDistribution BootTime { get; init; } =
        SpanDistribution.Uniform(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(15));

    /// <summary>
    /// The duration of the first boot. It is short, so that a run does not begin with a long wait for its cluster.
    /// </summary>
    public SpanDistribution FirstBootTime { get; init; } =
        SpanDistribution.Uniform(TimeSpan.Zero, TimeSpan.FromMilliseconds(200));

    public AgentModels Agents { get; init; } = new();

    /// <summary>
    /// The fence device models, by device index. A device that is not listed cuts the power immediately.
    /// </summary>
    public IReadOnlyList<DeviceModel> Devices { get; init; } = [];

    /// <summary>The clock models, by node index. A node that is not listed has an accurate clock.</summary>
    public IReadOnlyList<ClockModel> Clocks { get; init; } = [];

    /// <summary>
    /// The protocol levels of the software with which every node begins. An older release is simulated by the current
    /// code, which then neither sends nor understands anything newer.
    /// </summary>
    public LevelRange InitialLevels { get; init; } = LevelRange.Ours;

    /// <summary>The protocol levels of the software that an upgrade installs.</summary>
    internal LevelRange UpgradedLevels { get; init; } = LevelRange.Ours;

    /// <summary>
    /// Planted: every disk reports a write as durable immediately but persists it much later, like a drive with a
    /// write-back cache.
    /// </summary>
    public bool DisksAcknowledgeEarly { get; init; }

    /// <summary>Planted: replaces the decision rules for the copies of a database.</summary>
    public Func<CopyInput, CopyStep> CopyRules { get; init; } = Resources.CopyRules.Decide;

    /// <summary>Planted: a node sends wrong messages, so that it is no bug if one is dropped.</summary>
    public bool HasFaultyPeer { get; init; }

    /// <summary>
    /// Planted: a node's daemon dies in the middle of the given step, so that none of the step's effects happen.
    /// </summary>
    public CrashPoint? CrashAt { get; init; }

    /// <summary>
    /// Builds the cluster of another site that competes with the given world for tickets; null if there is none.
    /// </summary>
    public Func<World, IOtherCluster>? CreateOtherCluster { get; init; }

    /// <summary>
    /// Set only in the world of that other cluster: its access to the ticket arbiters, which belong to the first world.
    /// </summary>
    public SharedArbiterConnection? SharedArbiters { get; init; }

    /// <summary>
    /// Makes the order of each node's inputs a choice of the run. If null, inputs are delivered when they are due.
    /// </summary>
    public Reordering? Reordering { get; init; }
}
