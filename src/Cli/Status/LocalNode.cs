using System.CommandLine;
using System.Net.Sockets;
using System.Text.Json;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>The node of this machine, as commands reach it: through its control socket.</summary>
internal static class LocalNode
{
    /// <summary>A node answers within milliseconds; one that does not is stuck.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    public static Option<string?> SocketOption() => new("--socket")
    {
        Description = $"The node's control socket (default: the one in {ControlClient.DefaultDirectory})",
        HelpName = "PATH",
    };

    /// <summary>Asks what a node answers at once.</summary>
    public static ControlAnswer Ask(string? socket, ControlRequest question, TimeSpan? patience = null)
    {
        var path = PathOf(socket);
        try
        {
            return ControlClient.Ask(path, question, patience ?? Patience) ?? throw NoNode(path);
        }
        catch (Exception fault) when (fault is IOException or JsonException or SocketException)
        {
            throw NoAnswer(path, fault);
        }
    }

    /// <summary>Gives an order, which may take long.</summary>
    /// <param name="wait">How long the answer may take.</param>
    public static async Task<ControlAnswer> AskAsync(
        string? socket, ControlRequest request, TimeSpan wait, CancellationToken stop)
    {
        var path = PathOf(socket);
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(stop);
        patience.CancelAfter(wait);
        try
        {
            using var client = await ControlClient.ConnectAsync(path, patience.Token) ?? throw NoNode(path);
            return await client.AskAsync(request, patience.Token);
        }
        catch (Exception fault) when (fault is IOException or JsonException or OperationCanceledException)
        {
            throw NoAnswer(path, fault);
        }
    }

    /// <summary>The socket of the node that is meant; <c>OCF_SOCKET</c> names it as it does for programs.</summary>
    public static string PathOf(string? socket)
    {
        if (socket is not null) return socket;
        if (Environment.GetEnvironmentVariable("OCF_SOCKET") is { Length: > 0 } named) return named;
        return ControlClient.Find() ?? throw new CommandFailure(
            ExitCode.NotConnected,
            $"no node runs on this machine (there is no socket in {ControlClient.DefaultDirectory}); " +
            "start one with 'ocf node run', or name its socket with --socket");
    }

    private static CommandFailure NoNode(string path) => new(ExitCode.NotConnected, $"no node listens on {path}");

    private static CommandFailure NoAnswer(string path, Exception fault) =>
        new(ExitCode.NotConnected, $"the node at {path} does not answer: {fault.Message}");

    /// <summary>Who gives the order: behind <c>sudo</c> stands a person.</summary>
    public static string Operator()
    {
        var person = Environment.GetEnvironmentVariable("SUDO_USER");
        var user = person is null or "" ? Environment.UserName : $"{person} as {Environment.UserName}";
        return $"{user} on {Environment.MachineName}";
    }
}
