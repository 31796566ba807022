using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ocf.Configuration;

namespace Ocf.Cli;

/// <summary>
/// A temporary TLS server that hands the cluster file and the keys to invited machines, each of which presents a
/// one-time token. The certificate and the tokens exist only in this process, so a token that leaks later gives no
/// access to the cluster or to recorded traffic.
/// </summary>
/// <param name="files">The cluster file, and then its key files.</param>
internal sealed class Invitation(ClusterConfiguration cluster, byte[][] files, Terminal terminal)
{
    private const int MaxConnections = 128;

    private readonly ConcurrentDictionary<string, JoinToken> _unspentTokens = new();

    /// <summary>The result for each node that has spent its token: its failure, or null if it has joined.</summary>
    private readonly ConcurrentDictionary<string, CommandFailure?> _outcomes = new();

    /// <summary>Adds the invited node to the cluster once it runs; null if the cluster has it already.</summary>
    public Func<Task>? AdmitNode { get; init; }

    /// <inheritdoc cref="JoinOffer.Id"/>
    public ulong ClusterId { get; init; }

    /// <summary>
    /// Prints a join command for each node, and serves until all have finished or the timeout expires.
    /// </summary>
    /// <param name="flags">Options to append to the printed commands.</param>
    public async Task ServeAsync(IPEndPoint localEndPoint, string[] nodes, string flags, TimeSpan timeout)
    {
        using var certificate = CreateCertificate();
        using var listener = new TcpListener(localEndPoint);
        listener.Start();
        terminal.Output.WriteLine($"Run within {timeout.TotalSeconds} s; a token is secret, and works once:");
        foreach (var node in nodes)
        {
            _unspentTokens[node] = JoinToken.Generate(certificate);
            terminal.Output.WriteLine($"on {node}:\n  ocf cluster join {localEndPoint} {_unspentTokens[node]}{flags}");
        }

        using var stopServing = new CancellationTokenSource(timeout);
        var connections = new List<Task>();
        try
        {
            // The loop ends by cancellation: at the timeout, or when every node has an outcome.
            while (true)
            {
                if (connections.Count == MaxConnections)
                {
                    var finished = await Task.WhenAny(connections);
                    await finished;
                }
                else
                {
                    var accepted = await listener.AcceptSocketAsync(stopServing.Token);
                    connections.Add(ServeOneAsync(accepted));
                }

                connections.RemoveAll(each => each.IsCompletedSuccessfully);
            }
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(connections);
        }

        if (_outcomes.Values.OfType<CommandFailure>().FirstOrDefault() is { } failure) throw failure;
        var missing = string.Join(' ', nodes.Except(_outcomes.Keys));
        if (missing != "")
            throw new CommandFailure(
                ExitCode.Timeout, $"not joined in time: {missing}; 'ocf cluster invite' makes new tokens");

        async Task ServeOneAsync(Socket socket)
        {
            await HandleConnectionAsync(socket, certificate, stopServing.Token);
            if (_outcomes.Count == nodes.Length) await stopServing.CancelAsync();
        }
    }

    private static X509Certificate2 CreateCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return new CertificateRequest("CN=ocf cluster join", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(1));
    }

    private async Task HandleConnectionAsync(Socket socket, X509Certificate2 certificate, CancellationToken stop)
    {
        var peer = socket.RemoteEndPoint;
        string? node = null; // Set once the peer has spent a token.
        try
        {
            using var channel = new JoinChannel(socket, stop);
            var secret = await channel.AcceptAsync(certificate);
            node = await OfferAsync(channel, secret);
            if (node is null)
            {
                terminal.Error.WriteLine($"warning: {peer} has presented a wrong or spent token");
                await channel.RefuseAsync("the token is wrong or spent; 'ocf cluster invite' makes a new one");
                return;
            }

            terminal.Output.WriteLine($"{node}: sending the cluster file and the key to {peer}");
            foreach (var file in files) await channel.SendAsync(file);
            await channel.ReceiveAsync(); // The node reports that it is ready.
            await FinishAsync(channel, node);
        }
        catch (Exception fault) when (
            fault is IOException or AuthenticationException or OperationCanceledException or CommandFailure)
        {
            if (node is not null)
                _outcomes.TryAdd(node, new CommandFailure(
                    ExitCode.Unsatisfied, $"{node} has spent its token and not finished; see the output there"));
            else if (!stop.IsCancellationRequested)
                terminal.Error.WriteLine($"warning: {peer} has connected and not joined; still waiting");
        }
    }

    /// <summary>Sends the offer for the token with this secret, and spends the token if the peer accepts.</summary>
    /// <returns>The node whose token is now spent, or null if the secret matches no unspent token.</returns>
    private async Task<string?> OfferAsync(JoinChannel channel, byte[] secret)
    {
        var entry =
            _unspentTokens.FirstOrDefault(each => CryptographicOperations.FixedTimeEquals(each.Value.Secret, secret));
        // If no token matches, the entry's key is null, and so no node is found.
        if (cluster.Nodes.FirstOrDefault(each => each.Name == entry.Key) is not { } invited) return null;
        var offer = new JoinOffer(cluster.Name, invited.Name, invited.Address, IsNew: AdmitNode is not null, ClusterId);
        await channel.SendAsync(offer.ToFrame());
        await channel.ReceiveAsync(); // The peer accepts the offer.
        return _unspentTokens.TryRemove(entry) ? entry.Key : null;
    }

    /// <summary>Adds the node to the cluster if it is new, and sends it a confirmation or the failure.</summary>
    private async Task FinishAsync(JoinChannel channel, string node)
    {
        try
        {
            if (AdmitNode is not null) await AdmitNode();
            await channel.SendAsync([]); // An empty frame confirms the join.
            _outcomes[node] = null;
            terminal.Output.WriteLine($"{node}: joined");
        }
        catch (CommandFailure failure)
        {
            _outcomes[node] = failure;
            await channel.RefuseAsync(
                $"adding {node}: {failure.Message}; if 'ocf status' on a member lacks it, run 'ocf cluster destroy' "
                + "here and invite it again");
        }
    }
}
