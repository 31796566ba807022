using System.Collections.Concurrent;
using System.Text;

namespace Ocf.Mpi;

/// <summary>
/// PMI's key-value space and barrier, replicated by the agreed order of the job's group: a proxy that has counted all
/// ranks into the barrier has all their puts. A named barrier of the cluster would not do, as any client can enter it.
/// </summary>
internal sealed class PmiExchange(JobChannel channel, MpiJob job)
{
    private readonly ConcurrentDictionary<string, string> _values = new()
    {
        // From node 0, so many nodes with one rank each, repeated. MPICH learns from it which ranks can share memory.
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
        if (_entered == 0) Interlocked.Exchange(ref _release, NewGeneration()).SetResult();
    }

    private static TaskCompletionSource NewGeneration() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
