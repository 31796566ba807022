using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tells the other members the result of the sender's check of a fence device. In a check, a member asks the device for
/// the power state of other nodes.
/// </summary>
/// <param name="Problem">Why the member cannot rely on the device; empty if it can.</param>
[Wire(17, 0), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record DeviceSeen(
    [Max(WireBounds.Id)] string Device, [Max(FenceEntry.MaxText)] string Problem) : Message
{
    /// <summary>The first protocol level at which members understand this message.</summary>
    public const int Level = FeatureLevel.DeviceChecks;

    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// An administrator's request to test whether this node can use its fence devices. The test switches nothing.
/// </summary>
/// <param name="Device">The id of the device to test; empty for all devices.</param>
[Wire(17, 16), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record TestDevices([Max(WireBounds.Id)] string Device) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>The result of testing one fence device. There is one answer for each device.</summary>
/// <param name="Target">The first node for whose state the device was asked; empty if it was not asked.</param>
/// <param name="Problem">Empty if the device works for all nodes for which it was asked.</param>
/// <param name="Asked">All nodes for whose state the device was asked.</param>
[Wire(17, 17), Since(2), ReleasedAt(5)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record DeviceTested(
    [Max(WireBounds.Id)] string Device, [Max(255)] string Target, [Max(FenceEntry.MaxText)] string Problem,
    [Since(FeatureLevel.PlugChecks), Max(NodeSet.Capacity, 255)] IReadOnlyList<string> Asked) : ClientAnswer;

/// <summary>
/// Asks another member to check the sender's plug (its outlet on a fence device) during a test of that device. The
/// sender does not check the plug itself, because a node may be unable to reach its own management board, and only
/// another node would ever use that plug.
/// </summary>
[Wire(17, 1), Since(FeatureLevel.PlugChecks)]
internal sealed partial record PlugCheckRequest(long Id, [Max(WireBounds.Id)] string Device) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The answer to a <see cref="PlugCheckRequest"/>.</summary>
/// <param name="Problem">Empty if the device reports the plug as on.</param>
[Wire(17, 2), Since(FeatureLevel.PlugChecks)]
internal sealed partial record PlugCheckResponse(long Id, [Max(FenceEntry.MaxText)] string Problem) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The timer for the next round of periodic device checks.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DevicesDue(ViewId View, int Round) : Alarm;

/// <summary>Raised on every member when any member has finished checking a device.</summary>
/// <param name="By">The member that has checked the device.</param>
internal sealed record DeviceCheckEnded(string Device, NodeId By, bool Works) : Event;
