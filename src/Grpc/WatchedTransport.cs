using System.IO.Pipelines;

namespace Ocf.Grpc;

/// <summary>
/// Notices the end or the silence of a client before Kestrel does. Kestrel cancels the calls first, which the node
/// would take for an orderly release: of persistent locks too, and with value blocks that stay valid.
/// </summary>
internal sealed class WatchedTransport(IDuplexPipe transport, TimeSpan timeout, Action onDead) : PipeReader, IDuplexPipe
{
    public PipeReader Input => this;

    public PipeWriter Output => transport.Output;

    public override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        using var silence = new Timer(_ => onDead(), null, timeout, Timeout.InfiniteTimeSpan);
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
