using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The settings of a node's watchdog, from which the other nodes know how long to wait until it has reset that node.
/// The default value means no watchdog.
/// </summary>
/// <param name="HasPill">
/// Whether the device also uses a poison pill. The node then feeds its watchdog as long as it can read the shared disk.
/// So the other nodes cannot assume that it resets itself merely because its leases have expired.
/// </param>
[Wire]
internal readonly partial record struct WatchdogTerms(TimeSpan Timeout, bool HasPill)
{
    /// <summary>
    /// The shortest <see cref="Timeout"/>, which is how long the other nodes wait for a reset. The watchdog driver's
    /// own timeout is a quarter of that wait, and cannot be below one second.
    /// </summary>
    private static readonly TimeSpan MinTimeout = TimeSpan.FromSeconds(4);

    /// <summary>Returns a device's settings, with its timeout raised to the minimum if it is shorter.</summary>
    public static WatchdogTerms FromDevice(FencingDevice? device) => device is null
        ? default
        : new WatchdogTerms(device.Timeout > MinTimeout ? device.Timeout : MinTimeout, device.IsPoisonPill);
}
