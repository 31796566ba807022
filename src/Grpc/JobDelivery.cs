using Grpc.Core;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Grpc;

/// <summary>
/// Delivers a job, which is a queue message that the gateway has dequeued for a gRPC client. The queue counts the
/// attempts to process each message, and this delivery counts as one only if the client receives it.
/// </summary>
/// <param name="worker">The queue worker that holds the message.</param>
/// <param name="message">The message to deliver.</param>
/// <param name="withdrawn">Is cancelled when the client withdraws its <c>Take</c> call.</param>
internal sealed class JobDelivery(QueueWorker worker, QueuedMessage message, CancellationToken withdrawn)
    : IAsyncDisposable
{
    private readonly Lock _gate = new();

    // Whether the job was never written to the client's stream, because the call had already been stopped.
    private bool _isUnsent;
    private Task? _workerDisposal;

    /// <summary>Joins the queue as a worker, and waits for the next message.</summary>
    public static async Task<JobDelivery> DequeueAsync(
        ClusterQueue queue, CancellationToken withdrawn, CancellationToken stop)
    {
        while (true)
        {
            var worker = await queue.JoinAsync(stop);
            try
            {
                return new JobDelivery(worker, await worker.TakeAsync(stop), withdrawn);
            }
            catch (Exception fault)
            {
                await worker.DisposeAsync();
                // A worker loses its membership when its node or the quorum is lost, and then joins again.
                if (fault is not OutcomeUnknownException) throw;
            }
        }
    }

    /// <summary>Sends the job, and returns when the client has finished or released it.</summary>
    public async Task ServeAsync(OpenHolds holds, IServerStreamWriter<V1.Job> stream, CancellationToken stop)
    {
        var grant = new Grant(this, message.Token, CancellationToken.None, limit => worker.FinishAsync(message, limit));
        try
        {
            await holds.HoldUntilReleasedAsync(grant, hold => SendAsync(stream, hold, stop), stop);
        }
        finally
        {
            // If the client has withdrawn its call, return the message to the queue at once.
            if (withdrawn.IsCancellationRequested) await DisposeAsync();
        }
    }

    /// <summary>
    /// Leaves the queue, once. A message that the client has not seen goes back without counting as an attempt.
    /// </summary>
    public ValueTask DisposeAsync()
    {
        lock (_gate)
        {
            if (_workerDisposal is null)
            {
                var isUnseen = _isUnsent || withdrawn.IsCancellationRequested;
                if (isUnseen) worker.ReturnUndeliveredMessage();
                _workerDisposal = worker.DisposeAsync().AsTask();
            }

            return new ValueTask(_workerDisposal);
        }
    }

    private Task SendAsync(IServerStreamWriter<V1.Job> stream, V1.Hold hold, CancellationToken stop)
    {
        _isUnsent = stop.IsCancellationRequested;
        var job = new V1.Job { Hold = hold, Number = message.Number, Text = message.Text, Attempt = message.Attempt };
        return _isUnsent ? Task.FromCanceled(stop) : stream.WriteAsync(job, stop);
    }
}
