namespace Ocf.Client;

/// <summary>
/// The wait of a connection's reader, which a thread that asks can borrow, and so read its answer in place. An answer
/// that goes through the pool wakes two more threads, which takes longer than the node needs for a lock.
/// </summary>
/// <remarks>The transport or the borrower always watches, so the loss of a lock is noticed without a request.</remarks>
internal sealed class ReaderLoan(ITransport transport)
{
    /// <summary>The longest that an asynchronous call blocks its thread. A healthy node needs a fifth.</summary>
    private const int MaxMicroseconds = 200;

    private readonly Lock _gate = new();
    private TaskCompletionSource? _watched;
    private TaskCompletionSource? _borrowed;

    /// <summary>Ends early if the transport cannot watch: the read then waits, or fails, as any other.</summary>
    public Task WhenReadableAsync()
    {
        var reader = new TaskCompletionSource();
        Watch(reader);
        return reader.Task;
    }

    /// <summary>For one thread at a time. After true it must call <see cref="ReadOrReturn"/> without a wait.</summary>
    /// <returns>False if the reader is not waiting.</returns>
    public bool TryBorrow()
    {
        lock (_gate)
        {
            (_borrowed, _watched) = (_watched, null);
            if (_borrowed is not null) transport.TryWatch(null);
            return _borrowed is not null;
        }
    }

    /// <summary>Runs the reader on this thread if something comes in time. Else the transport watches again.</summary>
    public void ReadOrReturn()
    {
        if (_borrowed is not { } reader) return;
        if (IsSoonReadable()) reader.SetResult();
        else Watch(reader);
    }

    private bool IsSoonReadable()
    {
        try
        {
            return transport.Poll(MaxMicroseconds);
        }
        catch (ObjectDisposedException)
        {
            return true;
        }
    }

    private void Watch(TaskCompletionSource reader)
    {
        lock (_gate)
        {
            _watched = transport.TryWatch(() => OnReadable(reader)) ? reader : null;
            if (_watched is not null) return;
        }

        reader.SetResult();
    }

    private void OnReadable(TaskCompletionSource reader)
    {
        lock (_gate)
        {
            if (_watched != reader) return; // It was borrowed meanwhile.
            _watched = null;
        }

        reader.SetResult();
    }
}
