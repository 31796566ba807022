namespace Ocf.Client;

/// <summary>
/// Lets a thread that sends a request take over (borrow) the connection's waiting reader, and read the answer itself.
/// Delivering the answer through the thread pool wakes two more threads, which takes longer than the node needs to
/// grant a lock.
/// </summary>
/// <remarks>
/// The "reader" is the connection's read loop, which awaits <see cref="WhenReadableAsync"/>. Completing that task runs
/// the loop on the completing thread. The "transport" watches the socket, and calls back when data has arrived.
/// Either the transport or the borrower always watches the socket, so the loss of a lock is noticed even without a
/// request.
/// </remarks>
internal sealed class ReaderLoan(ITransport transport)
{
    /// <summary>
    /// The longest time that an asynchronous call blocks its thread. A healthy node answers in a fifth of it.
    /// </summary>
    private const int MaxBlockMicroseconds = 200;

    private readonly Lock _gate = new();

    // Completing one of these resumes the waiting reader. It is in the first field while the transport watches the
    // socket, and in the second after a requesting thread has borrowed it.
    private TaskCompletionSource? _watchedReader;
    private TaskCompletionSource? _borrowedReader;

    /// <summary>
    /// Completes when the transport is readable. Completes at once if the transport cannot watch, and the read then
    /// waits or fails normally.
    /// </summary>
    public Task WhenReadableAsync()
    {
        var reader = new TaskCompletionSource();
        Watch(reader);
        return reader.Task;
    }

    /// <summary>
    /// Takes over the waiting reader. Only one thread at a time may do so, and on success it must call
    /// <see cref="ReadOrReturn"/> without waiting in between.
    /// </summary>
    /// <returns>False if the reader is not waiting.</returns>
    public bool TryBorrow()
    {
        lock (_gate)
        {
            _borrowedReader = _watchedReader;
            _watchedReader = null;
            if (_borrowedReader is not null) transport.TryWatch(onReadable: null);
            return _borrowedReader is not null;
        }
    }

    /// <summary>
    /// Runs the reader on this thread if data arrives soon. Otherwise hands the watch back to the transport.
    /// </summary>
    public void ReadOrReturn()
    {
        if (_borrowedReader is not { } reader) return;
        if (PollBriefly()) reader.SetResult();
        else Watch(reader);
    }

    private bool PollBriefly()
    {
        try
        {
            return transport.Poll(MaxBlockMicroseconds);
        }
        catch (ObjectDisposedException)
        {
            // Resume the reader, so that it finds the connection closed.
            return true;
        }
    }

    private void Watch(TaskCompletionSource reader)
    {
        lock (_gate)
        {
            _watchedReader = transport.TryWatch(() => OnReadable(reader)) ? reader : null;
            if (_watchedReader is not null) return;
        }

        reader.SetResult();
    }

    private void OnReadable(TaskCompletionSource reader)
    {
        lock (_gate)
        {
            if (_watchedReader != reader) return; // It was borrowed meanwhile.
            _watchedReader = null;
        }

        reader.SetResult();
    }
}
