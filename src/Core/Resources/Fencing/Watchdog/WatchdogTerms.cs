using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What the other nodes must know of a watchdog to wait for it. The default stands for no watchdog.</summary>
/// <param name="HasPill">A shared disk feeds it too, so the end of its leases does not reset the node.</param>
[Wire]
internal readonly partial record struct WatchdogTerms(TimeSpan Timeout, bool HasPill)
{
    /// <summary>A driver counts at least one second, which must be a quarter of the wait.</summary>
    private static readonly TimeSpan Shortest = TimeSpan.FromSeconds(4);

    public static WatchdogTerms Of(FencingDevice? device) => device is null
        ? default
        : new WatchdogTerms(device.Timeout > Shortest ? device.Timeout : Shortest, device.IsPoisonPill);
}
