using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Holds this node's links to witnesses: the one that the cluster file names, and possibly the previous one.
/// </summary>
/// <remarks>
/// A "claim" here is a view's request for a witness's vote. A witness keeps its state for the cluster in a "store",
/// which has a numeric identity, and only the store that the cluster has enrolled may vote. If an operator replaces
/// arbiter A by arbiter B, the file names B at once, but claims may go to A until only B's store is enrolled.
/// </remarks>
internal sealed class WitnessLinks(NodeId self, Func<ulong> incarnation, Func<long> nextCallId)
{
    private WitnessOptions? _options;

    // The link to the previous witness while a claim needs it; otherwise null. Also null if both witnesses are quorum
    // disks, because the configured link then serves the previous disks too.
    private (string Address, IWitnessLink Link)? _previousWitness;

    /// <summary>The link to the witness that the cluster file names; null if it names none.</summary>
    public IWitnessLink? ConfiguredLink { get; private set; }

    /// <summary>The address of the configured witness.</summary>
    public string ConfiguredAddress { get; private set; } = "";

    /// <summary>The link to which claims (requests for the vote) are sent; null if there is no witness.</summary>
    public IWitnessLink? VotingLink => _previousWitness?.Link ?? ConfiguredLink;

    /// <summary>Whether the claim is for a witness that the cluster file no longer names.</summary>
    public bool TargetsPreviousWitness { get; private set; }

    public IEnumerable<IWitnessLink> All => new[] { ConfiguredLink, _previousWitness?.Link }.OfType<IWitnessLink>();

    /// <summary>Applies new witness options.</summary>
    /// <returns>True if they name a different witness.</returns>
    public bool Configure(WitnessOptions? next)
    {
        var isSame = (_options, next) switch
        {
            (QuorumDeviceOptions old, QuorumDeviceOptions device) => old.Arbiter == device.Arbiter,
            (QuorumDiskOptions old, QuorumDiskOptions disk) => old.Devices.SequenceEqual(disk.Devices),
            _ => false,
        };
        _options = next;
        if (!isSame)
        {
            ConfiguredLink = CreateLink(next);
            ConfiguredAddress = WitnessAddress.Format(next);
            _previousWitness = null;
        }
        return !isSame;
    }

    /// <summary>
    /// Chooses whether claims go to the configured witness or to the previous one. <paramref name="identity"/> is that
    /// of the enrolled store whose vote is needed. The configured witness is preferred if it has that store, because
    /// it may be the same witness at a new address.
    /// </summary>
    /// <param name="address">
    /// The address at which the store was enrolled; empty if that is unknown, or nothing is claimed.
    /// </param>
    public void SelectVotingLink(ulong identity, string address)
    {
        var usesConfigured =
            address == "" || address == ConfiguredAddress || ConfiguredLink?.CanVoteAs(identity) == true;
        var previousOptions = usesConfigured ? null : WitnessAddress.Parse(address);
        TargetsPreviousWitness = previousOptions is not null;
        if (ConfiguredLink is QuorumDiskLink disks)
        {
            // Previous disks need no link of their own. The configured link serves them, because the two sets of
            // devices may overlap, and a sector must have only one writer.
            disks.IncludePreviousDevices((previousOptions as QuorumDiskOptions)?.Devices ?? []);
            if (previousOptions is QuorumDiskOptions) previousOptions = null;
        }

        if (previousOptions is null)
        {
            _previousWitness = null;
            return;
        }

        var isAlreadyLinked = _previousWitness?.Address == address;
        if (!isAlreadyLinked) _previousWitness = CreateLink(previousOptions) is { } link ? (address, link) : null;
    }

    private IWitnessLink? CreateLink(WitnessOptions? witness) => witness switch
    {
        QuorumDeviceOptions device => new ArbiterLink(device.Arbiter, nextCallId),
        QuorumDiskOptions disk => new QuorumDiskLink(self, incarnation(), disk.Devices, nextCallId),
        _ => null,
    };
}
