using System.Collections.Concurrent;
using System.Text;

namespace Ocf.Mpi;

/// <summary>
/// Implements the key-value space and the barrier of PMI, MPI's process management interface, in the proxy that serves
/// one node's ranks (the processes of an MPI job). Puts and barrier entries are sent to the job's process group, which
/// delivers them in total order. So once a proxy has seen all ranks enter the barrier, it has also seen all their puts.
/// A named cluster barrier is not used, because any client could enter it.
/// </summary>
internal sealed class PmiExchange(JobChannel channel, MpiJob job)
{
    private readonly ConcurrentDictionary<string, string> _values = new()
    {
        // The mapping says: from node 0, one rank on each node, repeated. MPICH uses it to find the ranks that can
        // share memory.
        ["PMI_process_mapping"] = $"(vector,(0,{job.Hosts.Length},1))",
    };

    private TaskCompletionSource _barrierRelease = CreateBarrierRelease();
    private int _enteredCount;

    public string? Get(string key) => _values.GetValueOrDefault(key);

    public Task PutAsync(string key, string value, CancellationToken cancellation) =>
        channel.SendAsync(new(JobMessageKind.Put, Data: Encoding.Latin1.GetBytes($"{key} {value}")), cancellation);

    public async Task EnterBarrierAsync(CancellationToken cancellation)
    {
        var release = Volatile.Read(ref _barrierRelease).Task;
        await channel.SendAsync(new(JobMessageKind.BarrierEntered), cancellation);
        await release;
    }

    public void OnPut(ReadOnlySpan<byte> data)
    {
        var pair = Encoding.Latin1.GetString(data).Split(' ', 2);
        _values[pair[0]] = pair[1];
    }

    public void OnBarrierEntered()
    {
        _enteredCount = (_enteredCount + 1) % job.Size;
        if (_enteredCount != 0) return;

        // All ranks have entered. Release them, and prepare the next barrier.
        var completedBarrier = Interlocked.Exchange(ref _barrierRelease, CreateBarrierRelease());
        completedBarrier.SetResult();
    }

    private static TaskCompletionSource CreateBarrierRelease() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);
}
