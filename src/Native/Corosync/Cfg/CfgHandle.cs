using System.Net;
using Ocf.Monitoring;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// Implements a <c>corosync_cfg_handle_t</c>. A node's leave is presented to the client as a Corosync shutdown.
/// </summary>
/// <remarks>
/// A client that tracks shutdowns watches the steps of the node's leave. In the step <c>Validate</c> the node asks
/// whether it may leave, and the client can veto. In the step <c>Start</c> the leave is decided, and the node waits for
/// the client to finish its work. The client ends either step with <see cref="Reply"/>.
/// </remarks>
/// <param name="onShutdown">The address of the client's shutdown callback, or zero if it has none.</param>
internal sealed unsafe class CfgHandle(nint onShutdown) : NodeHandle
{
    // The flags that Corosync passes to the shutdown callback.
    private const int ShutdownRequest = 0, ShutdownRegardless = 1;

    // The number of the call that watches the node's leave. Null while the client does not track shutdowns.
    private ulong? _leaveWatchCall;

    // The step that the node announced last, with the number that a reply to it must quote.
    private LeaveStepTold _leaveStep = new(LeaveStep.Staying, Number: 0);

    /// <summary>
    /// Returns a node's addresses, to which the kernel's DLM connects. They are requested from the local node, because
    /// a lookup in this process could return 127.0.1.1, another address family, or nothing.
    /// </summary>
    public CfgAddress[] GetAddresses(uint id)
    {
        var number = ReadNodes().Get(id).Number;
        // Only if the local node's release cannot answer, resolve the configured addresses in this process.
        var found = RequestAddresses(number) ?? ReadConfiguration().Nodes[number].Addresses.Select(Resolve);
        var addresses = found.Select(each => new CfgAddress(each)).ToArray();
        if (addresses.Length == 0)
            throw new CsException(CsError.NotExist, $"the host name of node {id} has not resolved");
        return addresses;
    }

    public CfgNodeStatus GetStatus(uint id, int version)
    {
        if (version != 1) throw new CsException(CsError.NotSupported, "only CFG_NODE_STATUS_V1 is known");
        var nodes = ReadNodes();
        var configured = ReadConfiguration().Nodes;
        var node = nodes.Get(id);
        var peer = Ask<LivenessTold>(new GetLiveness()).Peers.FirstOrDefault(each => each.Node == node.Name);
        var isReachable = node == nodes.Self || peer?.Condition is PeerCondition.Alive or PeerCondition.Suspect;
        var status =
            new CfgNodeStatus { Version = version, Id = NodeList.ToCorosyncId(node.Number), IsReachable = isReachable };
        foreach (var (networkIndex, address) in configured[node.Number].Addresses.Index())
        {
            // The local node has no peer entry, so all its links count as connected.
            var isNetworkDown = peer?.Networks.ElementAtOrDefault(networkIndex)?.Condition == NetworkCondition.Down;
            var isConnected = isReachable && !isNetworkDown;
            var localAddress = configured[nodes.Self.Number].Addresses[networkIndex];
            status.Links[networkIndex] = new CfgLink(isConnected, localAddress, address);
        }

        return status;
    }

    public void StartTracking()
    {
        var hasAnswer = false;
        lock (Gate)
        {
            if (_leaveWatchCall is not null || onShutdown == 0) return;
            // The limit is in bytes, and a character takes up to three in UTF-8.
            var program = string.Concat(PacemakerGuard.ProgramName.Take(WatchLeave.MaxName / 3));
            _leaveWatchCall = BeginCall(new WatchLeave(program), response =>
            {
                OnLeaveStep(GetAnswer<LeaveStepTold>(response));
                hasAnswer = true;
            });
        }

        WaitUntil(() => hasAnswer);
    }

    public void StopTracking()
    {
        lock (Gate)
        {
            ThrowIfFailed();
            if (_leaveWatchCall is { } watch) Cancel(watch);
            _leaveWatchCall = null;
        }
    }

    /// <summary>Answers the pending step of the node's leave with the client's consent or veto.</summary>
    public void Reply(bool agrees)
    {
        lock (Gate)
        {
            ThrowIfFailed();
            if (_leaveWatchCall is not { } watch || _leaveStep.Step is not (LeaveStep.Validate or LeaveStep.Start))
                throw new CsException(CsError.NotExist, "no shutdown waits for a reply");
            // The text is the reason for a veto, and is empty if the client agrees.
            BeginCall(new FinishLeaveStep(watch, _leaveStep.Number, agrees ? "" : "stop it first"), _ => { });
        }
    }

    /// <summary>
    /// Asks the local node for a node's addresses. Returns null if the local node runs an earlier release. Such a node
    /// closes the connection on this request, so a separate connection is used.
    /// </summary>
    private static IEnumerable<IPAddress>? RequestAddresses(int number)
    {
        using var connection = new CfgHandle(onShutdown: 0);
        try
        {
            return connection.Ask<AddressesTold>(new GetAddresses(number)).Addresses.Select(IPAddress.Parse);
        }
        catch (CsException unknown) when (unknown.Error == CsError.NotSupported)
        {
            return null;
        }
    }

    /// <summary>Resolves a host name. It prefers an address that is not a loopback, and then IPv4 to IPv6.</summary>
    private static IPAddress Resolve(string host) =>
        Dns.GetHostAddresses(host).OrderBy(IPAddress.IsLoopback).ThenBy(each => each.AddressFamily).First();

    /// <summary>
    /// Handles a step of the node's leave. A client that was already asked for its consent is not notified again when
    /// the leave starts.
    /// </summary>
    private void OnLeaveStep(LeaveStepTold response)
    {
        var wasAsked = _leaveStep.Step == LeaveStep.Validate;
        _leaveStep = response;
        if (response.Step == LeaveStep.Validate) PostShutdownCallback(ShutdownRequest);
        else if (response.Step == LeaveStep.Start && wasAsked) Reply(agrees: true);
        else if (response.Step == LeaveStep.Start) PostShutdownCallback(ShutdownRegardless);
    }

    private void PostShutdownCallback(int kind) =>
        Post(() => ((delegate* unmanaged<long, int, void>)onShutdown)(Id, kind));
}
