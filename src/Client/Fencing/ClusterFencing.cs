using System.Runtime.CompilerServices;
using Ocf.Resources;

namespace Ocf.Client;

/// <summary>What a fence device answered when it was tested.</summary>
/// <param name="Device">Its id.</param>
/// <param name="Target">The first node for whose state it was asked; empty if it was not asked.</param>
/// <param name="Problem">Why it cannot be relied on, for any of its nodes; empty if it can.</param>
public sealed record DeviceTest(string Device, string Target, string Problem);

/// <summary>Fences nodes, and tests the devices that do it (paper 4.4.3). For administrators.</summary>
public sealed class ClusterFencing : IClusterFencing
{
    private readonly INodeLink _link;

    internal ClusterFencing(INodeLink link)
    {
        _link = link;
        Patience = link.Options.FenceTimeout;
    }

    /// <summary>The timeout of a fencing request, at most an hour.</summary>
    public TimeSpan Patience { get; init; }

    /// <summary>
    /// Returns the newest incarnation of a node. A request that names an incarnation can safely be repeated after an
    /// unknown outcome, because it never affects a later one.
    /// </summary>
    /// <exception cref="RequestRefusedException">This node cannot request the fencing of that node.</exception>
    public Task<ulong> LifeOfAsync(string node, CancellationToken cancellation = default) =>
        IncarnationOfAsync(node, isOff: false, cancellation);

    /// <summary>
    /// Returns the newest incarnation of a node. If it is wanted for confirming that the node is off, this works
    /// without quorum.
    /// </summary>
    internal async Task<ulong> IncarnationOfAsync(string node, bool isOff, CancellationToken cancellation)
    {
        var fenced = await AskAsync(new FenceNode(node, Operator: "", isOff, Patience), cancellation)
            .ConfigureAwait(false)
            ?? throw new NodeUnavailableException(_link.WhyUnanswered);
        return fenced.Life ?? throw new RequestRefusedException(fenced.Why);
    }

    /// <summary>Fences a node, and completes when a device has confirmed that it is off.</summary>
    /// <param name="node">Its name. No node fences itself.</param>
    /// <param name="by">Who wants it, for the history.</param>
    /// <param name="cancellation">Ends the wait, not the request.</param>
    /// <exception cref="RequestRefusedException">Nothing was done, and nothing will be.</exception>
    /// <exception cref="OutcomeUnknownException">The node may be off, or may yet be fenced.</exception>
    public Task FenceAsync(string node, string by, CancellationToken cancellation = default) =>
        OrderAsync(new FenceNode(node, by, IsOff: false, Patience), cancellation);

    /// <summary>
    /// Fences one incarnation of a node (<see cref="LifeOfAsync"/>). Refused once a later incarnation has joined.
    /// </summary>
    public Task FenceAsync(string node, ulong life, string by, CancellationToken cancellation = default) =>
        OrderAsync(new FenceNode(node, by, IsOff: false, Patience, life), cancellation);

    /// <summary>
    /// Confirms manually that a lost node is off, when no device can do so. Its resources are started elsewhere at
    /// once. If the node is in fact running, data may be lost.
    /// </summary>
    /// <param name="node">Its name.</param>
    /// <param name="by">Who has made sure of it, for the history.</param>
    /// <param name="cancellation">Ends the wait, not the request.</param>
    /// <exception cref="RequestRefusedException">The node is a member.</exception>
    public Task ConfirmOffAsync(string node, string by, CancellationToken cancellation = default) =>
        OrderAsync(new FenceNode(node, by, IsOff: true, Patience), cancellation);

    /// <summary>
    /// Confirms that one incarnation of a node is off (<see cref="LifeOfAsync"/>). Refused once a later incarnation has
    /// joined.
    /// </summary>
    public Task ConfirmOffAsync(string node, ulong life, string by, CancellationToken cancellation = default) =>
        OrderAsync(new FenceNode(node, by, IsOff: true, Patience, life), cancellation);

    /// <summary>
    /// Has the node on this machine ask its fence devices for the state of each plug. Nothing is switched.
    /// </summary>
    /// <param name="device">Its id; null for all.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public async IAsyncEnumerable<DeviceTest> TestDevicesAsync(
        string? device = null, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        await foreach (var test in TestPlugsAsync(device, cancellation).ConfigureAwait(false))
            yield return new DeviceTest(test.Device, test.Target, test.Problem);
    }

    /// <summary>As <see cref="TestDevicesAsync"/>, with all nodes for which each device was asked.</summary>
    internal async IAsyncEnumerable<DeviceTested> TestPlugsAsync(
        string? device, [EnumeratorCancellation] CancellationToken cancellation)
    {
        using var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.AskAsync(new TestDevices(device ?? ""), cancellation).ConfigureAwait(false);
        for (var isLast = false; !isLast;)
        {
            var response = await connection.ReadAsync(cancellation).ConfigureAwait(false);
            if (response is not { Answer: DeviceTested test })
                throw new NodeUnavailableException(_link.WhyUnanswered);
            yield return test;
            isLast = response.IsLast;
        }
    }

    private async Task<NodeFenced?> AskAsync(FenceNode order, CancellationToken cancellation)
    {
        using var connection = await _link.Node.OpenAsync(Patience, cancellation).ConfigureAwait(false);
        await connection.AskAsync(order, cancellation).ConfigureAwait(false);
        return (await connection.ReadAsync(cancellation).ConfigureAwait(false))?.Answer as NodeFenced;
    }

    private async Task OrderAsync(FenceNode order, CancellationToken cancellation)
    {
        var incarnation =
            order.Life ?? await IncarnationOfAsync(order.Node, order.IsOff, cancellation).ConfigureAwait(false);
        switch (await AskAsync(order with { Life = incarnation }, cancellation).ConfigureAwait(false))
        {
            case NodeFenced { Outcome: FenceOutcome.Confirmed }:
                return;
            case NodeFenced { Outcome: FenceOutcome.Failed, Why: var why }:
                throw new RequestRefusedException(why);
            case NodeFenced { Why: var why }:
                throw new OutcomeUnknownException(why);
            default:
                throw new OutcomeUnknownException(_link.WhyUnanswered);
        }
    }
}
