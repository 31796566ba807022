using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// What every component with the part <c>fence-devices</c> can be asked for the status of its node.
/// </summary>
public interface IFenceDevices : IComponent
{
    IReadOnlyList<DeviceHealth> Health { get; }
}

/// <summary>How it stands with a fence device.</summary>
/// <param name="AnsweredAt">
/// When it last answered a member as it should; null if it has not in this incarnation.
/// </param>
/// <param name="Problem">Which members cannot rely on it, and why; empty if there are none.</param>
public sealed record DeviceHealth(FencingDevice Device, Instant? AnsweredAt, string Problem);
