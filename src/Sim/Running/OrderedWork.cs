using System.Runtime.ExceptionServices;

namespace Ocf.Sim;

/// <summary>
/// Processes items on several threads and delivers the results one at a time, in the order of the items, so that the
/// outcome does not depend on the number of threads.
/// </summary>
public sealed class OrderedWork<TItem, TResult>
{
    /// <summary>
    /// How many results per thread may wait for an earlier one. The limit keeps results from piling up behind a slow
    /// item.
    /// </summary>
    private const int MaxUndeliveredPerWorker = 16;

    private readonly IEnumerator<TItem> _items;
    private readonly Func<TItem, TResult> _work;
    private readonly Action<TResult> _onResult;
    private readonly int _workers;
    private readonly CancellationToken _cancellation;
    private readonly object _gate = new();
    private readonly Dictionary<long, TResult> _undeliveredResults = [];
    private ExceptionDispatchInfo? _failure;
    private long _startedCount;
    private long _deliveredCount;

    private OrderedWork(
        IEnumerator<TItem> items, Func<TItem, TResult> work, Action<TResult> onResult, int workers,
        CancellationToken cancellation)
    {
        _items = items;
        _work = work;
        _onResult = onResult;
        _workers = workers;
        _cancellation = cancellation;
    }

    /// <summary>Processes all items, and returns once the last result has been delivered.</summary>
    /// <param name="items">Enumerated lazily, one item whenever a thread is free.</param>
    /// <param name="work">Runs on any thread.</param>
    /// <param name="take">Receives each result, one at a time, in the order of the items.</param>
    /// <param name="workers">The number of threads; one per core is enough.</param>
    public static void Run(
        IEnumerable<TItem> items, Func<TItem, TResult> work, Action<TResult> take, int workers,
        CancellationToken cancellation = default)
    {
        using var enumerator = items.GetEnumerator();
        new OrderedWork<TItem, TResult>(enumerator, work, take, workers, cancellation).RunAll();
    }

    private void RunAll()
    {
        // The calling thread is one of the workers, so one thread fewer is started.
        var threads = new Thread[Math.Max(1, _workers) - 1];
        for (var i = 0; i < threads.Length; i++)
        {
            threads[i] = new Thread(RunWorker) { IsBackground = true, Name = $"worker {i + 1}" };
            threads[i].Start();
        }

        RunWorker();
        foreach (var thread in threads) thread.Join();
        _failure?.Throw();
        _cancellation.ThrowIfCancellationRequested();
    }

    private void RunWorker()
    {
        try
        {
            while (TryGetNextItem(out var index, out var item)) DeliverInOrder(index, _work(item));
        }
        catch (Exception failure)
        {
            // Any exception is rethrown on the thread that called Run.
            lock (_gate)
            {
                _failure ??= ExceptionDispatchInfo.Capture(failure);
                Monitor.PulseAll(_gate);
            }
        }
    }

    private bool TryGetNextItem(out long index, [System.Diagnostics.CodeAnalysis.MaybeNullWhen(false)] out TItem item)
    {
        lock (_gate)
        {
            while (_failure is null && _startedCount - _deliveredCount > (long)_workers * MaxUndeliveredPerWorker)
                Monitor.Wait(_gate);
            index = _startedCount;
            item = default;
            if (_failure is not null || _cancellation.IsCancellationRequested || !_items.MoveNext()) return false;
            item = _items.Current;
            _startedCount++;
            return true;
        }
    }

    private void DeliverInOrder(long index, TResult result)
    {
        lock (_gate)
        {
            _undeliveredResults.Add(index, result);
            while (_undeliveredResults.Remove(_deliveredCount, out var ready))
            {
                _onResult(ready);
                _deliveredCount++;
            }

            Monitor.PulseAll(_gate);
        }
    }
}
