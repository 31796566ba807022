namespace Ocf.Configuration;

/// <summary>The TCP address at which an arbiter listens.</summary>
/// <param name="Fingerprint">The SHA-256 of the arbiter's public key in lower-case hex; empty in a simulation.</param>
internal sealed record ArbiterAddress(string Host, int Port = ArbiterAddress.DefaultPort, string Fingerprint = "")
{
    public const int DefaultPort = 5416;
}

/// <summary>
/// The options that an arbiter and a quorum disk share (paper 4.2.4). The names follow corosync-qdevice(8).
/// </summary>
internal abstract record WitnessOptions
{
    public const string Lowest = "lowest";
    public const string Highest = "highest";

    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Whose side wins a tie: <see cref="Lowest"/>, <see cref="Highest"/> or the name of a node.</summary>
    public string TieBreaker { get; init; } = Lowest;

    /// <summary>
    /// The timeout of one request. It is also how long a partition that asks for the witness's vote waits for the
    /// requests of competing partitions.
    /// </summary>
    public TimeSpan Timeout { get; init; } = DefaultTimeout;

    /// <summary>
    /// Returns how long a node waits for the vote. The witness may defer a claim for the whole timeout, so its answer
    /// needs a little longer (scenario <c>a-survivor-outwaits-a-short-timeout-of-the-quorum-disk</c>).
    /// </summary>
    internal TimeSpan GetVoteWait(TimingOptions timing) => Timeout + timing.Heartbeat;

    public HeuristicsOptions Heuristics { get; init; } = new();
}

/// <summary>The options for using an arbiter as the cluster's witness.</summary>
internal sealed record QuorumDeviceOptions(ArbiterAddress Arbiter, DeviceAlgorithm Algorithm = DeviceAlgorithm.FfSplit)
    : WitnessOptions;

/// <summary>Selects the views in which the arbiter decides who has quorum.</summary>
internal enum DeviceAlgorithm
{
    /// <summary>Fifty-fifty split: the arbiter decides exact ties.</summary>
    FfSplit,

    /// <summary>Last man standing: the arbiter decides every view except the one with all nodes.</summary>
    Lms,
}

/// <summary>The options for using shared disks as the cluster's witness.</summary>
/// <param name="Devices">The paths of the disks, of which a majority must work.</param>
internal sealed record QuorumDiskOptions(IReadOnlyList<string> Devices) : WitnessOptions
{
    public const int MaxDevices = 3;

    public bool Equals(QuorumDiskOptions? other) =>
        other is not null && base.Equals(other) && Devices.SequenceEqual(other.Devices);

    public override int GetHashCode() => Devices.Count;
}

/// <summary>Commands whose success makes the witness prefer the side of a node.</summary>
internal sealed record HeuristicsOptions(HeuristicsMode Mode = HeuristicsMode.Off)
{
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(5);

    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Command lines by name.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Commands { get; init; } = [];

    public bool Equals(HeuristicsOptions? other) => other is not null && Commands.SequenceEqual(other.Commands)
        && (Mode, Timeout, Interval) == (other.Mode, other.Timeout, other.Interval);

    public override int GetHashCode() => Commands.Count;
}

/// <summary>Selects when the heuristics commands run.</summary>
internal enum HeuristicsMode
{
    Off,

    /// <summary>The commands run once for each view.</summary>
    Sync,

    /// <summary>The commands run for each view, and also periodically.</summary>
    On,
}
