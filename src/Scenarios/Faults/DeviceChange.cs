using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>How a fence device of a cluster file differs from that of its scenario.</summary>
/// <param name="Targets">Some of its targets. With none the file lacks the device; null leaves them.</param>
/// <param name="Timeout">Zero leaves it.</param>
internal sealed record DeviceChange(string Id, NodeSet? Targets, TimeSpan Timeout)
{
    /// <returns>Null if the file lacks the device.</returns>
    public FencingDevice? AppliedTo(FencingDevice device) => Targets is { IsEmpty: true }
        ? null
        : device with { Targets = Targets ?? device.Targets, Timeout = Timeout == default ? device.Timeout : Timeout };
}
