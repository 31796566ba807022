using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Describes how a fence device in a revision of the cluster file differs from the scenario's original.
/// </summary>
/// <param name="Targets">
/// A subset of its targets. An empty set removes the device; null leaves the targets unchanged.
/// </param>
/// <param name="Timeout">The new timeout; zero leaves it unchanged.</param>
internal sealed record DeviceChange(string Id, NodeSet? Targets, TimeSpan Timeout)
{
    /// <summary>Returns the changed device, or null if the change removes it.</summary>
    public FencingDevice? ApplyTo(FencingDevice device) => Targets is { IsEmpty: true }
        ? null
        : device with { Targets = Targets ?? device.Targets, Timeout = Timeout == default ? device.Timeout : Timeout };
}
