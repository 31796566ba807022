using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The coordinator's request that a node start, stop, promote or demote a resource (paper 4.4.1). The id makes a
/// repeated request harmless, and the view invalidates requests from a deposed coordinator.
/// </summary>
/// <param name="News">The states of the other instances of a clone, which are passed to the agent.</param>
/// <param name="Peer">For a live migration: the node at the other end.</param>
/// <param name="Settings">
/// The hash of the configuration with which the action was planned; zero before protocol level 3.
/// </param>
[Wire(6, 0), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record RunAction(
    ViewId View,
    long ActionId,
    [Max(WireBounds.Id)] string Resource,
    AgentAction Action,
    [Since(2)] PeerNews? News = null,
    [Since(2)] NodeId? Peer = null,
    [Since(FeatureLevel.ChangesInView)] ulong Settings = 0) : Message
{
    /// <summary>The number of low bits of the fencing token that hold the action id.</summary>
    private const int ActionIdBits = 24;

    public override Channel Channel => Channel.Repeated;

    /// <summary>
    /// The fencing token. It grows with each action of a view, and from each quorate view to the next, because no two
    /// quorate views have the same epoch.
    /// </summary>
    public ulong Token => (View.Epoch << ActionIdBits) + (ulong)ActionId;

    internal override bool IsPlausible => ActionId > 0;
}

/// <summary>
/// Revokes the actions with ids up to <c>UpTo</c> that have not begun yet, because the configuration has changed.
/// </summary>
[Wire(6, 10), Since(FeatureLevel.ChangesInView)]
internal sealed partial record RevokeActions(ViewId View, long UpTo) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>The answer to <see cref="RevokeActions"/>: later reports show every action that has begun.</summary>
[Wire(7, 29), Since(FeatureLevel.ChangesInView)]
internal sealed partial record ActionsRevoked(ViewId View, long UpTo) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Reports the status of one resource on the sender to the coordinator of its view.</summary>
/// <param name="Refused">
/// The node has refused the action <c>Status.ActionId</c>, because it may not or cannot carry it out now.
/// </param>
/// <param name="Heard">The number of the last restart, reload or cleanup request that the node has applied.</param>
[Wire(7, 6)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ResourceReport(
    ViewId View, [Max(WireBounds.Id)] string Resource, ResourceStatus Status, bool Refused,
    [Since(2)] ulong Heard = 0) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => Status.IsPlausible;
}

/// <summary>
/// Reports all resources on the sender to the coordinator of a new view, or to a member that asks. It is sent in order,
/// in parts that fit a datagram. An action that an earlier coordinator began appears as Starting or Stopping, so it is
/// not requested twice.
/// </summary>
/// <param name="Settings">
/// The hash of the sender's configuration. Nodes apply a change at different moments, so the receiver accepts the
/// report only if the hash shows that both agree on the vital settings (<c>SettingList.AgreeOnVital</c>). The hash is
/// zero at protocol level 1, where nodes with different configurations never share a view.
/// </param>
/// <param name="First">The index of the first resource in this part.</param>
/// <param name="Orphans">
/// The number of orphans (deleted resources that may still run) in the orphan reports that precede this report.
/// </param>
[Wire(7, 7), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record NodeReport(
    ViewId View,
    [Max(NodeReport.MaxResources)] int First,
    [Max(NodeReport.MaxStatuses)] IReadOnlyList<NamedStatus> Statuses,
    [Since(2)] ulong Settings = 0,
    [Since(FeatureLevel.Definitions), Max(int.MaxValue)] int Orphans = 0) : Message
{
    /// <summary>The number of statuses that fit into one datagram, even with reasons of maximum length.</summary>
    public const int MaxStatuses = 120;

    public const int MaxResources = 1 << 20;

    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => Statuses.All(each => each.Status.IsPlausible);
}

/// <summary>
/// Requests a <see cref="NodeReport"/>. The coordinator sends it because it may have missed the report while it was in
/// an older view. Other members send it on behalf of their clients.
/// </summary>
[Wire(6, 1)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record NodeReportWanted(ViewId View) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>An operator's request about a resource, which the coordinator sends to all members.</summary>
/// <remarks>
/// The link can skip messages, and a report may predate the request. So requests are numbered from one in each view,
/// and each report carries the last number that its node has applied. At protocol level 1 all numbers are zero.
/// </remarks>
internal interface IResourceRequest
{
    ViewId View { get; }

    ulong Number { get; }
}

/// <summary>An operator's request to stop a resource and start it again, wherever it runs.</summary>
[Wire(6, 3), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record RestartWanted(ViewId View, [Max(WireBounds.Id)] string Resource, ulong Number = 0)
    : Message, IResourceRequest
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>An operator's request that a resource's agent apply changed parameters while the resource runs.</summary>
[Wire(6, 4), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ReloadWanted(ViewId View, [Max(WireBounds.Id)] string Resource, ulong Number = 0)
    : Message, IResourceRequest
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>An operator's cleanup request: clears the failures of a resource, and probes it again.</summary>
/// <param name="LooksAlways">Probe the resource even where it runs without failures.</param>
[Wire(6, 2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ForgetFailures(
    ViewId View, [Max(WireBounds.Id)] string Resource, [Since(2)] bool LooksAlways = false,
    [Since(2)] ulong Number = 0) : Message, IResourceRequest
{
    public override Channel Channel => Channel.Reliable;
}
