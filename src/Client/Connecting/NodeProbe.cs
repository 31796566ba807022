using System.Net.Sockets;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>
/// Distinguishes a frozen node from an idle one by sending it a trivial request. The kernel accepts connections and
/// requests for both. All connections of a <see cref="Cluster"/> share one probe.
/// </summary>
internal sealed class NodeProbe(Dialer dial)
{
    private long _answerCount;

    // The number of probes that ended before their timeout, whether or not they were answered.
    private long _finishedProbes;

    // The value of Progress when the node was last found frozen.
    private long _progressWhenFrozen = -1;
    private bool _isProbing;

    /// <summary>The number of answers received from the node, over all connections.</summary>
    public long AnswerCount => Volatile.Read(ref _answerCount);

    /// <summary>A counter that stops increasing while the node is frozen.</summary>
    public long Progress => AnswerCount + Volatile.Read(ref _finishedProbes);

    /// <summary>Whether the node was found frozen, and has shown no progress since.</summary>
    public bool IsFrozen => Volatile.Read(ref _progressWhenFrozen) == Progress;

    public void OnAnswer() => Interlocked.Increment(ref _answerCount);

    public void OnFrozen() => Volatile.Write(ref _progressWhenFrozen, Progress);

    /// <summary>Begins a probe, unless one is under way.</summary>
    public void StartProbe(string path, TimeSpan timeout)
    {
        var wasProbing = Interlocked.Exchange(ref _isProbing, true);
        if (!wasProbing) _ = ProbeAsync(path, timeout);
    }

    private async Task ProbeAsync(string path, TimeSpan timeout)
    {
        using var deadline = new CancellationTokenSource(timeout, ClientEnvironment.Time);
        try
        {
            using var connection = await Connection.OpenAsync(dial, path, deadline.Token).ConfigureAwait(false);
            // Every release refuses call zero at once, whatever its disk, its quorum and the rights of this user.
            await connection.SendAsync(new WatchMembership(), deadline.Token, call: 0).ConfigureAwait(false);
            if (await connection.ReadAnyAsync(deadline.Token).ConfigureAwait(false) is not null) OnAnswer();
        }
        catch (Exception fault) when (
            fault is IOException or SocketException or RequestRefusedException or OperationCanceledException)
        {
            // Only a timeout means frozen. A deleted socket or a lack of descriptors must not break the open
            // connections.
        }

        if (!deadline.IsCancellationRequested) Interlocked.Increment(ref _finishedProbes);
        Volatile.Write(ref _isProbing, false);
    }
}
