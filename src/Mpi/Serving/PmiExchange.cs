using System.Collections.Concurrent;
using System.Text;

namespace Ocf.Mpi;

/// <summary>
/// Implements the key-value space and the barrier of PMI, MPI's process management interface. It relies on the total
/// order of the group's messages: once a proxy has seen all ranks enter the barrier, it has also seen all their puts. A
/// named cluster barrier is not used, because any client could enter it.
/// </summary>
internal sealed class PmiExchange(JobChannel channel, MpiJob job)
{
    private readonly ConcurrentDictionary<string, string> _values = new()
    {
        // The mapping says: from node 0, one rank on each node, repeated. MPICH uses it to find the ranks that can
        // share memory.
        ["PMI_process_mapping"] = $"(vector,(0,{job.Hosts.Length},1))",
    };

    private TaskCompletionSource _release = NewGeneration();
    private int _entered;

    public string? Get(string key) => _values.GetValueOrDefault(key);

    public Task PutAsync(string key, string value, CancellationToken ending) =>
        channel.SendAsync(new(JobMessageKind.Put, Data: Encoding.Latin1.GetBytes($"{key} {value}")), ending);

    public async Task EnterBarrierAsync(CancellationToken ending)
    {
        var release = Volatile.Read(ref _release).Task;
        await channel.SendAsync(new(JobMessageKind.BarrierEntered), ending);
        await release;
    }

    public void OnPut(ReadOnlySpan<byte> data)
    {
        var pair = Encoding.Latin1.GetString(data).Split(' ', 2);
        _values[pair[0]] = pair[1];
    }

    public void OnBarrierEntered()
    {
        _entered = (_entered + 1) % job.Size;
        if (_entered != 0) return;

        // All ranks have entered. Release them, and prepare the next barrier.
        var completedBarrier = Interlocked.Exchange(ref _release, NewGeneration());
        completedBarrier.SetResult();
    }

    private static TaskCompletionSource NewGeneration() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
