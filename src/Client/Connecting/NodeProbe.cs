using System.Net.Sockets;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>
/// Distinguishes a frozen node from an idle one by sending it a trivial request. The kernel accepts connections and
/// requests for both. All connections of a <see cref="Cluster"/> share one probe.
/// </summary>
internal sealed class NodeProbe(Dialer dial)
{
    private long _answers;

    // The number of probes that ended before their timeout, whether or not they were answered.
    private long _probes;

    // The value of Progress when the node was last found frozen.
    private long _frozenAt = -1;
    private bool _isProbing;

    /// <summary>The number of answers received from the node, over all connections.</summary>
    public long Answers => Volatile.Read(ref _answers);

    /// <summary>A counter that stops increasing while the node is frozen.</summary>
    public long Progress => Answers + Volatile.Read(ref _probes);

    /// <summary>Whether the node was found frozen, and has shown no progress since.</summary>
    public bool IsFrozen => Volatile.Read(ref _frozenAt) == Progress;

    public void OnAnswer() => Interlocked.Increment(ref _answers);

    public void OnFrozen() => Volatile.Write(ref _frozenAt, Progress);

    /// <summary>Begins a probe, unless one is under way.</summary>
    public void Begin(string path, TimeSpan timeout)
    {
        var wasProbing = Interlocked.Exchange(ref _isProbing, true);
        if (!wasProbing) _ = ProbeAsync(path, timeout);
    }

    private async Task ProbeAsync(string path, TimeSpan timeout)
    {
        using var limit = new CancellationTokenSource(timeout, ClientEnvironment.Time);
        try
        {
            using var connection = await Connection.OpenAsync(dial, path, limit.Token).ConfigureAwait(false);
            // Every release refuses call zero at once, whatever its disk, its quorum and the rights of this user.
            await connection.AskAsync(new WatchMembership(), limit.Token, call: 0).ConfigureAwait(false);
            if (await connection.ReadAnyAsync(limit.Token).ConfigureAwait(false) is not null) OnAnswer();
        }
        catch (Exception fault) when (
            fault is IOException or SocketException or RequestRefusedException or OperationCanceledException)
        {
            // Only a timeout means frozen. A deleted socket or a lack of descriptors must not break the open
            // connections.
        }

        if (!limit.IsCancellationRequested) Interlocked.Increment(ref _probes);
        Volatile.Write(ref _isProbing, false);
    }
}
