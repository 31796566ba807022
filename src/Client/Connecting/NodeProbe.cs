using System.Net.Sockets;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>
/// Distinguishes a frozen node from an idle one by sending it a trivial request, the probe. Only an answer can tell the
/// two apart, because the kernel accepts connections and requests even for a frozen process. All connections of a
/// <see cref="Cluster"/> share one instance.
/// </summary>
internal sealed class NodeProbe(Dialer dial)
{
    private long _answerCount;

    // The number of probes that ended before their timeout, whether or not they were answered.
    private long _finishedProbes;

    // The value of Progress when the node was last found frozen; -1 if that has never happened.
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
            // A running node refuses a request with call number zero at once. That holds for every release, and does
            // not depend on the node's disk, its quorum or this user's rights. The refusal is the answer that the
            // probe waits for.
            await connection.SendAsync(new WatchMembership(), deadline.Token, call: 0).ConfigureAwait(false);
            if (await connection.ReadAnyAsync(deadline.Token).ConfigureAwait(false) is not null) OnAnswer();
        }
        catch (Exception fault) when (
            fault is IOException or SocketException or RequestRefusedException or OperationCanceledException)
        {
            // Ignore the error. Only a timeout shows that the node is frozen. After any other failure, such as a
            // deleted socket file, the probe counts as progress below, so that the open connections are not closed.
        }

        if (!deadline.IsCancellationRequested) Interlocked.Increment(ref _finishedProbes);
        Volatile.Write(ref _isProbing, false);
    }
}
