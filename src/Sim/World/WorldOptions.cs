using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>What the world is made of, before any fault.</summary>
internal sealed record WorldOptions
{
    public NetworkModel Network { get; init; } = new(LinkQuality.Default, []);

    /// <summary>What is observed and counted in it.</summary>
    public Testbed Testbed { get; init; } = StandardTestbed.Testbed;

    public SpanDistribution DiskLatency { get; init; } =
        SpanDistribution.Uniform(TimeSpan.FromMicroseconds(200), TimeSpan.FromMilliseconds(2));

    public SpanDistribution BootTime { get; init; } =
        SpanDistribution.Uniform(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(15));

    /// <summary>How long the first boot takes, so that a run begins with a cluster and not with a wait.</summary>
    public SpanDistribution FirstBootTime { get; init; } =
        SpanDistribution.Uniform(TimeSpan.Zero, TimeSpan.FromMilliseconds(200));

    public AgentModels Agents { get; init; } = new();

    /// <summary>By device index; a device that is not listed cuts the power at once.</summary>
    public IReadOnlyList<DeviceModel> Devices { get; init; } = [];

    /// <summary>By node index; a node that is not listed has a right clock.</summary>
    public IReadOnlyList<ClockModel> Clocks { get; init; } = [];

    /// <summary>
    /// The protocol levels of the program with which every node begins. An older one is this program, which neither
    /// says nor understands what is newer.
    /// </summary>
    public LevelRange Speaks { get; init; } = LevelRange.Ours;

    /// <summary>The protocol levels of the program that an upgrade installs.</summary>
    internal LevelRange Upgraded { get; init; } = LevelRange.Ours;

    /// <summary>
    /// Planted: every disk says "durable" at once and gets there much later, as drives with a write-back cache did.
    /// </summary>
    public bool DisksLie { get; init; }

    /// <summary>Planted: other decisions for the copies of a database.</summary>
    public Func<CopyInput, CopyStep> CopyRules { get; init; } = Resources.CopyRules.Decide;

    /// <summary>Planted: a node sends wrong messages, so that it is no bug if one is dropped.</summary>
    public bool HasFaultyPeer { get; init; }

    /// <summary>Planted: this node's daemon dies in the middle of this step, so that no effect of it is seen.</summary>
    public CrashPoint? CrashAt { get; init; }

    /// <summary>Builds the cluster at another site of the tickets, for that world; null if there is none.</summary>
    public Func<World, IOtherCluster>? OtherCluster { get; init; }

    /// <summary>In the world of that cluster: its way to the tickets' arbiters, which the first world has.</summary>
    public SharedArbiters? Arbiters { get; init; }

    /// <summary>Makes the order of what nodes get a choice; null: things happen when they are due.</summary>
    public Reordering? Reordering { get; init; }
}
