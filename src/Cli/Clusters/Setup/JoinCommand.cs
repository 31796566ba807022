using System.CommandLine;
using System.Net.Sockets;
using System.Security.Authentication;
using Ocf.Configuration;

namespace Ocf.Cli;

/// <summary><c>ocf cluster join</c>: accepts an <see cref="Invitation"/>, which makes this machine a node.</summary>
internal static class JoinCommand
{
    public static Command Create(Terminal terminal)
    {
        var address = new Argument<string>("ADDRESS") { Description = "HOST[:PORT] where 'init' or 'invite' waits" };
        var tokenArgument =
            new Argument<string>("TOKEN") { Description = "As printed there; - reads the standard input" };
        var timeout = Installation.TimeoutOption("Seconds that joining may take");
        var command = new Command("join", "Make this machine a node: fetch the cluster file and the key over TLS")
        {
            address, tokenArgument, timeout,
        };
        return Installation.ConfigureCommand(
            command.With(Installation.StartOptions()), terminal, async (parsed, installation) =>
        {
            var inviter = parsed.GetRequiredValue(address);
            var tokenText = parsed.GetRequiredValue(tokenArgument);
            var token = JoinToken.Parse(tokenText == "-" ? terminal.Input.ReadLine()?.Trim() ?? "" : tokenText);
            var (host, port) = NodeArguments.SplitHostAndPort(inviter);
            if (!Scenarios.AddressText.IsHost(host))
                throw new CommandFailure(ExitCode.Usage, $"'{host}' is neither an IP address nor a host name");
            // Check this first, or a repeated command would fail with a misleading error about its spent token or the
            // ended invitation.
            installation.CheckInNoCluster();
            using var timeoutSource = new CancellationTokenSource(TimeSpan.FromSeconds(parsed.GetValue(timeout)));
            try
            {
                using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
                await socket.ConnectAsync(host, port ?? NodeConfiguration.DefaultPort, timeoutSource.Token);
                using var channel = new JoinChannel(socket, timeoutSource.Token);
                await channel.PresentTokenAsync(token);
                await JoinAsync(channel, installation, terminal, timeoutSource.Token);
            }
            catch (Exception fault) when (ToCommandFailure(fault, inviter) is { } failure)
            {
                throw failure;
            }
        });
    }

    /// <summary>
    /// Runs the joining side of the exchange with the inviter: accepts the offer, receives the cluster file and the
    /// keys, starts the node, and confirms. An empty message is an acknowledgement.
    /// </summary>
    private static async Task JoinAsync(
        JoinChannel channel, Installation installation, Terminal terminal, CancellationToken stop)
    {
        var offer = JoinOffer.Parse(await channel.ReceiveAsync());
        await installation.CheckCanBecomeNodeAsync(offer.Cluster, offer.Node, offer.Address);
        await channel.SendAsync([]); // Accept the offer, which spends the token.

        var configurationBytes = await channel.ReceiveAsync();
        var keys = new List<(string, byte[])>();
        foreach (var path in installation.KeyPathsOf(
            ConfigurationApplier.ParseClusterFile(configurationBytes, "the received configuration")))
            keys.Add((path, await channel.ReceiveAsync()));
        installation.Write(configurationBytes, keys, offer.Id);
        await installation.StartAsync(offer.Node);

        // A new node is not in the configuration yet. The cluster adds it only if it answers, and waits just seconds
        // for the answer, so wait here until the daemon is up.
        if (offer.IsNew) terminal.Error.WriteLine($"waiting until {offer.Node} runs; the cluster adds it then");
        while (offer.IsNew && await installation.TryGetStatusAsync(offer.Node) is null)
            await Task.Delay(TimeSpan.FromMilliseconds(200), stop);
        try
        {
            // Report that this node is ready, and wait for the inviter's confirmation.
            await channel.SendAsync([]);
            await channel.ReceiveAsync();
        }
        catch (IOException) when (offer.IsNew)
        {
            throw new CommandFailure(
                ExitCode.Indeterminate,
                $"the invitation has ended; if 'ocf status' on a member lacks {offer.Node}, run 'ocf cluster destroy' "
                + "here and invite it again");
        }

        terminal.Output.WriteLine($"this machine is node {offer.Node} of cluster {offer.Cluster}");
    }

    private static CommandFailure? ToCommandFailure(Exception fault, string inviter) => fault switch
    {
        SocketException => new(
            ExitCode.NotConnected,
            $"{inviter}: {fault.Message}; 'ocf cluster init' or 'invite' must wait there, with its TCP port open"),
        AuthenticationException => new(
            ExitCode.Unsatisfied, $"{inviter} has not made this token; use the line of the command that waits there"),
        EndOfStreamException or IOException { InnerException: SocketException } =>
            new(ExitCode.Indeterminate, $"{inviter} has ended the invitation; see its output"),
        OperationCanceledException => new(ExitCode.Timeout, "not joined in time; see the output of the invitation"),
        _ => null,
    };
}
