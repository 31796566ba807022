using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace Ocf.Real;

/// <summary>
/// The daemon behind <c>ocf arbiter run</c>. It opens the data directory, and serves the nodes' TCP port and the
/// administration socket.
/// </summary>
internal sealed class ArbiterProcess(string directory, IPEndPoint endPoint, NodeLog log)
{
    public const string DefaultDirectory = "/var/lib/ocf-arbiter";

    public TimeProvider Time { get; init; } = LeaseClock.ForThisMachine;

    /// <summary>Reads the key in an arbiter's directory, and generates it first if there is none.</summary>
    public static TlsIdentity LoadOrCreateIdentity(string directory)
    {
        var path = Path.Combine(directory, "key");
        if (!Path.Exists(path)) DurableFile.Replace(path, RandomNumberGenerator.GetBytes(TlsIdentity.SecretBytes));
        var secret = File.ReadAllBytes(path);
        var isValid = secret.Length == TlsIdentity.SecretBytes && secret.Any(each => each != 0);
        if (isValid) return new TlsIdentity(secret);
        throw new StoreFault($"{path}: damaged; restore it, or delete it and give clusters the new fingerprint");
    }

    /// <summary>Runs until it is stopped, or cannot go on. Returns the exit code.</summary>
    public async Task<int> RunAsync(Task stopRequested)
    {
        try
        {
            await ServeAsync(stopRequested).ConfigureAwait(false);
            log.Notice("stop", "asked to stop");
            return 0;
        }
        catch (ConfigurationFault fault)
        {
            log.Error("start", fault.Message);
            return NodeExitCode.BadConfiguration;
        }
        catch (Exception fault) when (fault is StoreFault or IOException or UnauthorizedAccessException)
        {
            // A store's message gives the remedy for a node, so replace it with the remedy for an arbiter.
            log.Error("store", fault.Message.Replace(
                StoreFault.NodeRemedy, $"Move {directory}/votes away, and the clusters enrol this arbiter again."));
            return NodeExitCode.Store;
        }
    }

    private async Task ServeAsync(Task stopRequested)
    {
        using var data = new DataDirectory(directory, "arbiter");
        var identity = LoadOrCreateIdentity(directory);
        using var arbiter = new RealArbiter(directory, Time, log);
        // Wait until this machine has the address to listen on, unless the arbiter is stopped first.
        var wait = new AddressWait(log, stopRequested);
        var hasAddress =
            await wait.WaitUntilAsync(() => Task.FromResult(AddressWait.WhyAbsent(endPoint))).ConfigureAwait(false);
        if (!hasAddress) return;
        using var port = Listen();
        using var control = ArbiterControl.Listen(directory, log);
        using var shutdown = new CancellationTokenSource();
        log.Notice("start", $"arbiter at {endPoint} with fingerprint {identity.Fingerprint}, data in {directory}");
        SystemdNotifier.NotifyReady($"arbiter at {endPoint}");
        var firstEnded = await Task.WhenAny(
            stopRequested,
            arbiter.Failed,
            new ArbiterListener(arbiter, identity, log, Time).RunAsync(port, shutdown.Token),
            ArbiterControl.ServeAsync(control, request => AnswerAsync(request, arbiter, identity), shutdown.Token))
            .ConfigureAwait(false);
        await shutdown.CancelAsync().ConfigureAwait(false);
        // Rethrow the exception of the task that ended first, if it failed.
        await firstEnded.ConfigureAwait(false);
    }

    private Socket Listen()
    {
        Socket? socket = null;
        try
        {
            socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            if (endPoint.Address.Equals(IPAddress.IPv6Any)) socket.DualMode = true;
            socket.Bind(endPoint);
            socket.Listen();
            return socket;
        }
        catch (SocketException fault)
        {
            socket?.Dispose();
            throw new ConfigurationFault($"cannot listen at {endPoint}: {fault.Message}; check --address and --port");
        }
    }

    private async Task<AdminAnswer> AnswerAsync(AdminRequest request, RealArbiter arbiter, TlsIdentity identity)
    {
        var (verb, cluster, fingerprint, force) = request;
        var refusal = verb switch
        {
            "status" => null,
            "admit" when !ArbiterHello.IsClusterName(cluster) => $"'{cluster}' is no name of a cluster",
            "admit" when !TlsIdentity.IsFingerprint(fingerprint) =>
                "a fingerprint has 64 hex digits; 'ocf arbiter request' on a node prints that of its cluster",
            "admit" => arbiter.Admit(cluster, fingerprint, force),
            "remove" => await arbiter.RemoveAsync(cluster, force).ConfigureAwait(false),
            _ => $"the running arbiter does not know '{verb}'; restart it",
        };
        if (arbiter.Failed.IsCompleted) throw new IOException("the arbiter has ended");
        if (refusal is null && verb != "status") log.Notice("admin", $"{verb} {cluster} {fingerprint}".TrimEnd());
        return new(refusal, new(identity.Fingerprint, $"{endPoint.Address}", endPoint.Port, arbiter.ListClusters()));
    }
}
