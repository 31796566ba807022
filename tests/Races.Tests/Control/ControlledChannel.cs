using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;

namespace Ocf.Tests;

/// <summary>A channel that is its own reader and writer. That of the runtime wakes its waiters in the pool.</summary>
internal sealed class ControlledChannel<T>(int capacity)
{
    private readonly Queue<T> _items = new();
    private TaskCompletionSource? _changed;
    private Exception? _fault;
    private bool _isComplete;

    public ControlledChannel<T> Reader => this;

    public ControlledChannel<T> Writer => this;

    public int Count => _items.Count;

    public bool TryPeek([MaybeNullWhen(false)] out T item) => _items.TryPeek(out item);

    public bool TryRead([MaybeNullWhen(false)] out T item) => _items.TryDequeue(out item) && Notify();

    public async ValueTask<bool> WaitToReadAsync(CancellationToken cancellation = default)
    {
        cancellation.ThrowIfCancellationRequested();
        while (Count == 0 && !_isComplete) await ChangeAsync().ControlledWaitAsync(cancellation);
        return Count > 0 || (_fault is null ? false : throw _fault);
    }

    public async IAsyncEnumerable<T> ReadAllAsync()
    {
        while (await WaitToReadAsync())
            while (TryRead(out var item))
                yield return item;
    }

    public bool TryWrite(T item)
    {
        if (_isComplete || Count == capacity) return false;
        _items.Enqueue(item);
        return Notify();
    }

    public async ValueTask WriteAsync(T item)
    {
        while (!TryWrite(item)) await (_isComplete ? throw new ChannelClosedException(_fault) : ChangeAsync());
    }

    public bool TryComplete(Exception? fault = null)
    {
        if (_isComplete) return false;
        (_isComplete, _fault) = (true, fault);
        return Notify();
    }

    private Task ChangeAsync() => (_changed ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    private bool Notify()
    {
        (var changed, _changed) = (_changed, null);
        changed?.SetResult();
        return true;
    }
}
