namespace Ocf.Real;

/// <summary>
/// The queue in which sockets, disk threads and child process threads leave work for a node's single thread. Only
/// datagrams are dropped when it is full, since networks lose them anyway. Replies and commands are bounded by the
/// requests that cause them, so they are always accepted. Of the durability notifications only the latest is kept.
/// Client requests have a separate queue, so that no datagram waits behind them.
/// </summary>
internal sealed class Mailbox(IGate gate)
{
    private readonly Queue<Work> _work = new();
    private readonly Queue<Work> _clientRequests = new();
    private long? _durableSequence;
    private bool _isStopping;
    private int _queuedDatagrams;

    /// <summary>Datagrams refused because the node could not keep up.</summary>
    public long DroppedDatagrams { get; private set; }

    public bool IsStopping => Volatile.Read(ref _isStopping);

    /// <summary>Adds work. Returns false if it is a datagram and was dropped.</summary>
    public bool Post(Work work)
    {
        using var hold = new GateHold(gate);
        if (work.Kind == WorkKind.Message && _queuedDatagrams >= NodePump.MaxQueuedMessages)
        {
            DroppedDatagrams++;
            return false;
        }

        if (work.Kind == WorkKind.Message) _queuedDatagrams++;
        _work.Enqueue(work);
        gate.Pulse();
        return true;
    }

    public int ClientRequestCount
    {
        get
        {
            using var hold = new GateHold(gate);
            return _clientRequests.Count;
        }
    }

    public void PostClientRequest(Work work)
    {
        using var hold = new GateHold(gate);
        _clientRequests.Enqueue(work);
        gate.Pulse();
    }

    /// <summary>Reports that the disk has made all writes up to that sequence number durable.</summary>
    public void PostDurable(long sequence)
    {
        using var hold = new GateHold(gate);
        _durableSequence = Math.Max(_durableSequence ?? sequence, sequence);
        gate.Pulse();
    }

    public void Stop()
    {
        using var hold = new GateHold(gate);
        _isStopping = true;
        gate.Pulse();
    }

    /// <summary>Blocks until there is something to do. The wait may also end without work.</summary>
    /// <param name="milliseconds">The timeout; -1 for none.</param>
    public void Wait(int milliseconds)
    {
        using var hold = new GateHold(gate);
        var isIdle = !_isStopping && _durableSequence is null && _work.Count + _clientRequests.Count == 0;
        if (isIdle && milliseconds != 0) gate.Wait(milliseconds);
    }

    /// <summary>
    /// Dequeues a batch of work and the latest durable sequence number. Returns false once the mailbox has been
    /// stopped.
    /// </summary>
    public bool DequeueBatch(Work[] batch, out int count, out long? durable)
    {
        using var hold = new GateHold(gate);
        durable = _durableSequence;
        _durableSequence = null;
        for (count = 0; count < batch.Length && !_isStopping && _work.TryDequeue(out var work); count++)
        {
            batch[count] = work;
            if (work.Kind == WorkKind.Message) _queuedDatagrams--;
        }

        return !_isStopping;
    }

    public bool TryDequeueClientRequest(out Work work)
    {
        using var hold = new GateHold(gate);
        return _clientRequests.TryDequeue(out work) && !_isStopping;
    }
}
