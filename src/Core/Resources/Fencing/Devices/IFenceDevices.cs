using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Gives a node's status access to the health of the fence devices. Any component that fills the
/// <c>fence-devices</c> part of a node implements it.
/// </summary>
public interface IFenceDevices : IComponent
{
    IReadOnlyList<DeviceHealth> Health { get; }
}

/// <summary>The health of a fence device.</summary>
/// <param name="AnsweredAt">
/// When the device last answered a member correctly; null if it has not in this incarnation.
/// </param>
/// <param name="Problem">Which members cannot rely on it, and why; empty if there are none.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DeviceHealth(FencingDevice Device, Instant? AnsweredAt, string Problem);
