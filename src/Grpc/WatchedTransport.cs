using System.IO.Pipelines;

namespace Ocf.Grpc;

/// <summary>
/// Detects that a client has disconnected or gone silent, before Kestrel does. Kestrel would first cancel the calls,
/// which the node would treat as an orderly release: it would release even persistent locks, and leave their value
/// blocks valid.
/// </summary>
internal sealed class WatchedTransport(IDuplexPipe transport, TimeSpan timeout, Action onDead) : PipeReader, IDuplexPipe
{
    public PipeReader Input => this;

    public PipeWriter Output => transport.Output;

    public override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        using var silenceTimer = new Timer(_ => onDead(), null, timeout, Timeout.InfiniteTimeSpan);
        // The client counts as dead if the read throws, or if it reaches the end of the stream.
        var isDead = true;
        try
        {
            var read = await transport.Input.ReadAsync(cancellationToken);
            isDead = read.IsCompleted;
            return read;
        }
        finally
        {
            if (isDead) onDead();
        }
    }

    public override bool TryRead(out ReadResult result) => transport.Input.TryRead(out result);

    public override void AdvanceTo(SequencePosition consumed) => transport.Input.AdvanceTo(consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined) =>
        transport.Input.AdvanceTo(consumed, examined);

    public override void CancelPendingRead() => transport.Input.CancelPendingRead();

    public override void Complete(Exception? exception = null) => transport.Input.Complete(exception);
}
