using Ocf.Client;

namespace Sample.Worker;

/// <summary>Runs on every node, and works on one at a time. In production it is given <c>new Cluster()</c>.</summary>
public sealed class SingleWorker(ICluster cluster)
{
    /// <summary>Does the work whenever this client leads, until the work ends or the caller stops.</summary>
    /// <param name="work">Gets the fencing token, and a token that is cancelled when it must stop.</param>
    public async Task RunAsync(Func<ulong, CancellationToken, Task> work, CancellationToken stopping)
    {
        while (true)
        {
            await using var lead = await cluster.LeadAsync("worker", cancellation: stopping);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(lead.Lost, stopping);
            try
            {
                await work(lead.Token, either.Token);
                return;
            }
            catch (OperationCanceledException) when (lead.Lost.IsCancellationRequested)
            {
                // Another client may lead now. This one becomes a candidate again.
            }
        }
    }
}
