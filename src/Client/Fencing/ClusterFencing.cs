using System.Runtime.CompilerServices;
using Ocf.Resources;

namespace Ocf.Client;

/// <summary>The result of testing a fence device.</summary>
/// <param name="Device">The id of the device.</param>
/// <param name="Target">The first node whose power state was queried; empty if the device was not queried.</param>
/// <param name="Problem">Why the device is unreliable for any of its nodes; empty if the test passed.</param>
public sealed record DeviceTest(string Device, string Target, string Problem);

/// <summary>Fences nodes, and tests the devices that do it (paper 4.4.3). For administrators.</summary>
/// <remarks>
/// A command needs two requests. The first names no incarnation (<c>Life</c> in the protocol), does nothing, and is
/// answered with the node's newest one. The second names that incarnation, so it cannot affect a node that has
/// restarted in between. A caller that already knows the incarnation skips the first.
/// </remarks>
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
        GetIncarnationAsync(node, isOff: false, cancellation);

    /// <summary>
    /// Returns the newest incarnation of a node, by sending a fencing request that names none and so has no effect.
    /// Set <paramref name="isOff"/> if the incarnation is needed for a manual confirmation that the node is off; the
    /// request then works without quorum.
    /// </summary>
    internal async Task<ulong> GetIncarnationAsync(string node, bool isOff, CancellationToken cancellation)
    {
        var query = new FenceNode(node, Operator: "", isOff, Patience);
        var answer = await SendRequestAsync(query, cancellation).ConfigureAwait(false)
            ?? throw new NodeUnavailableException(_link.WhyUnanswered);
        return answer.Life ?? throw new RequestRefusedException(answer.Why);
    }

    /// <summary>Fences a node, and completes when a device has confirmed that it is off.</summary>
    /// <param name="node">The name of the node. A node cannot fence itself.</param>
    /// <param name="by">Who requests the fencing. It is recorded in the fencing history.</param>
    /// <param name="cancellation">Ends the wait, not the request.</param>
    /// <exception cref="RequestRefusedException">Nothing was done, and nothing will be.</exception>
    /// <exception cref="OutcomeUnknownException">The node may be off, or may yet be fenced.</exception>
    public Task FenceAsync(string node, string by, CancellationToken cancellation = default) =>
        ExecuteCommandAsync(new FenceNode(node, by, IsOff: false, Patience), cancellation);

    /// <summary>
    /// Fences one incarnation of a node (<see cref="LifeOfAsync"/>). Refused once a later incarnation has joined.
    /// </summary>
    public Task FenceAsync(string node, ulong life, string by, CancellationToken cancellation = default) =>
        ExecuteCommandAsync(new FenceNode(node, by, IsOff: false, Patience, life), cancellation);

    /// <summary>
    /// Confirms manually that a lost node is off, when no device can do so. Its resources are started elsewhere at
    /// once. If the node is in fact running, data may be lost.
    /// </summary>
    /// <param name="node">The name of the node.</param>
    /// <param name="by">Who has verified that the node is off. It is recorded in the fencing history.</param>
    /// <param name="cancellation">Ends the wait, not the request.</param>
    /// <exception cref="RequestRefusedException">The node is a member.</exception>
    public Task ConfirmOffAsync(string node, string by, CancellationToken cancellation = default) =>
        ExecuteCommandAsync(new FenceNode(node, by, IsOff: true, Patience), cancellation);

    /// <summary>
    /// Confirms that one incarnation of a node is off (<see cref="LifeOfAsync"/>). Refused once a later incarnation has
    /// joined.
    /// </summary>
    public Task ConfirmOffAsync(string node, ulong life, string by, CancellationToken cancellation = default) =>
        ExecuteCommandAsync(new FenceNode(node, by, IsOff: true, Patience, life), cancellation);

    /// <summary>
    /// Has the node on this machine ask its fence devices for the state of each plug. Nothing is switched.
    /// </summary>
    /// <param name="device">The id of the device to test; null for all devices.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public async IAsyncEnumerable<DeviceTest> TestDevicesAsync(
        string? device = null, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        await foreach (var test in TestPlugsAsync(device, cancellation).ConfigureAwait(false))
            yield return new DeviceTest(test.Device, test.Target, test.Problem);
    }

    /// <summary>Like <see cref="TestDevicesAsync"/>, but each result lists all nodes that were queried.</summary>
    internal async IAsyncEnumerable<DeviceTested> TestPlugsAsync(
        string? device, [EnumeratorCancellation] CancellationToken cancellation)
    {
        using var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.SendAsync(new TestDevices(device ?? ""), cancellation).ConfigureAwait(false);
        var isLast = false;
        while (!isLast)
        {
            var response = await connection.ReadAsync(cancellation).ConfigureAwait(false);
            if (response is not { Answer: DeviceTested test })
                throw new NodeUnavailableException(_link.WhyUnanswered);
            yield return test;
            isLast = response.IsLast;
        }
    }

    /// <summary>Sends a request on a new connection. Returns null if the node does not answer it.</summary>
    private async Task<NodeFenced?> SendRequestAsync(FenceNode command, CancellationToken cancellation)
    {
        using var connection = await _link.Node.OpenAsync(Patience, cancellation).ConfigureAwait(false);
        await connection.SendAsync(command, cancellation).ConfigureAwait(false);
        var response = await connection.ReadAsync(cancellation).ConfigureAwait(false);
        return response?.Answer as NodeFenced;
    }

    /// <summary>Runs a fencing command against one incarnation, and throws unless the node is confirmed off.</summary>
    private async Task ExecuteCommandAsync(FenceNode command, CancellationToken cancellation)
    {
        var incarnation =
            command.Life ?? await GetIncarnationAsync(command.Node, command.IsOff, cancellation).ConfigureAwait(false);
        var result = await SendRequestAsync(command with { Life = incarnation }, cancellation).ConfigureAwait(false);
        switch (result)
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
