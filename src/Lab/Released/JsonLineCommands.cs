using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Lab;

/// <summary>
/// Sends commands to a lab node in the JSON line protocol, which every release understands. Each method returns null
/// if no node listens on the socket.
/// </summary>
internal static class JsonLineCommands
{
    /// <summary>Sends an operator's command to a node that runs an earlier release.</summary>
    public static Task<CommandResult?> SendAsync(string socket, OrderGiven order, CancellationToken cancellation)
    {
        var verb = OperatorActionKind.Of(order.Action).Word;
        var node = order.Node == "" ? null : order.Node;
        var resource = order.Subject == "" ? null : order.Subject;
        var request = new ControlRequest(verb, node, resource, Force: order.Action == OperatorAction.Leave);
        // Lifetime is how long the command stays in force, and Patience is the timeout for its result.
        var timed = request.For(order.Lifetime) with { Seconds = (int)order.Patience.TotalSeconds };
        return AskAsync(socket, timed, cancellation);
    }

    /// <summary>
    /// Delivers a message to a component, such as a plug-in's component, without waiting for its effect. This needs the
    /// JSON line protocol, because no typed request can carry an arbitrary message.
    /// </summary>
    public static Task<CommandResult?> SendMessageAsync(
        string socket, Message message, CancellationToken cancellation) =>
        AskAsync(socket, ControlRequest.Tell(message), cancellation);

    private static async Task<CommandResult?> AskAsync(
        string socket, ControlRequest request, CancellationToken cancellation)
    {
        using var client = await ControlClient.ConnectAsync(socket, cancellation).ConfigureAwait(false);
        if (client is null) return null;
        var answer = await client.AskAsync(request, cancellation).ConfigureAwait(false);
        var outcome = answer.Outcome ?? (answer.Error is null ? OperatorOutcome.Done : OperatorOutcome.Refused);
        return new CommandResult(outcome, answer.Error ?? "", answer.WasSoAlready, answer.Shortfall);
    }
}
