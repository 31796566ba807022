using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The witness of the cluster file, and the one that a claim goes to. They differ during a change of witness:
/// until the new one alone is enrolled, a view may need the vote of the former.
/// </summary>
internal sealed class WitnessLinks(NodeId self, Func<ulong> incarnation, Func<long> nextCall)
{
    private WitnessOptions? _options;
    private (string Address, IWitnessLink Link)? _former;

    public IWitnessLink? Configured { get; private set; }

    /// <summary>Of the configured witness.</summary>
    public string Address { get; private set; } = "";

    /// <summary>Where claims go.</summary>
    public IWitnessLink? Voter => _former?.Link ?? Configured;

    /// <summary>The claim is for a witness that the file no longer names.</summary>
    public bool AimsAtFormer { get; private set; }

    public IEnumerable<IWitnessLink> All => new[] { Configured, _former?.Link }.OfType<IWitnessLink>();

    /// <returns>Whether it is another witness.</returns>
    public bool Configure(WitnessOptions? next)
    {
        var isSame = (_options, next) switch
        {
            (QuorumDeviceOptions old, QuorumDeviceOptions device) => old.Arbiter == device.Arbiter,
            (QuorumDiskOptions old, QuorumDiskOptions disk) => old.Devices.SequenceEqual(disk.Devices),
            _ => false,
        };
        _options = next;
        if (!isSame) (Configured, Address, _former) = (LinkTo(next), WitnessAddress.Of(next), null);
        return !isSame;
    }

    /// <summary>The configured witness comes first, because it may be the enrolled one at a new address.</summary>
    /// <param name="address">At which that store was enrolled; empty if that is unknown, or nothing is claimed.</param>
    public void Aim(ulong identity, string address)
    {
        var former = address == "" || address == Address || Configured?.Serves(identity) == true
            ? null
            : WitnessAddress.Parse(address);
        AimsAtFormer = former is not null;
        if (Configured is QuorumDisks disks)
        {
            disks.Include((former as QuorumDiskOptions)?.Devices ?? []);
            if (former is QuorumDiskOptions) former = null;
        }

        if (former is null || _former?.Address != address)
            _former = LinkTo(former) is { } link ? (address, link) : null;
    }

    private IWitnessLink? LinkTo(WitnessOptions? witness) => witness switch
    {
        QuorumDeviceOptions device => new ArbiterLink(device.Arbiter, nextCall),
        QuorumDiskOptions disk => new QuorumDisks(self, incarnation(), disk.Devices, nextCall),
        _ => null,
    };
}
