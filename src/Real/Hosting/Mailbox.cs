namespace Ocf.Real;

/// <summary>
/// Where sockets and the threads of disks and child processes leave work for the one thread of a node. Only datagrams
/// may be refused when it is full: losing one is what networks do. Replies and commands are bounded by what was asked,
/// so they are always taken; of "durable up to here" only the last one counts. What clients ask waits apart, so
/// that no datagram waits behind it.
/// </summary>
internal sealed class Mailbox(IGate gate)
{
    private readonly Queue<Work> _work = new();
    private readonly Queue<Work> _asked = new();
    private long? _durable;
    private bool _stopping;
    private int _messages;

    /// <summary>Datagrams refused because the node could not keep up.</summary>
    public long Refused { get; private set; }

    public bool IsStopping => Volatile.Read(ref _stopping);

    /// <summary>False if it was refused.</summary>
    public bool Post(Work work)
    {
        using var hold = new GateHold(gate);
        if (work.Kind == WorkKind.Message && _messages >= NodePump.MaxWaiting)
        {
            Refused++;
            return false;
        }

        if (work.Kind == WorkKind.Message) _messages++;
        _work.Enqueue(work);
        gate.Pulse();
        return true;
    }

    public int Asked
    {
        get
        {
            using var hold = new GateHold(gate);
            return _asked.Count;
        }
    }

    public void PostAsked(Work work)
    {
        using var hold = new GateHold(gate);
        _asked.Enqueue(work);
        gate.Pulse();
    }

    public void PostDurable(long sequence)
    {
        using var hold = new GateHold(gate);
        _durable = Math.Max(_durable ?? sequence, sequence);
        gate.Pulse();
    }

    public void Stop()
    {
        using var hold = new GateHold(gate);
        _stopping = true;
        gate.Pulse();
    }

    /// <summary>Waits unless there is something to do. The wait may end without work.</summary>
    /// <param name="milliseconds">How long at most; -1 for ever.</param>
    public void Wait(int milliseconds)
    {
        using var hold = new GateHold(gate);
        if (!_stopping && _durable is null && _work.Count + _asked.Count == 0 && milliseconds != 0)
            gate.Wait(milliseconds);
    }

    /// <summary>Takes what there is to do. False when there is to be no more.</summary>
    public bool Take(Work[] batch, out int count, out long? durable)
    {
        using var hold = new GateHold(gate);
        durable = _durable;
        _durable = null;
        for (count = 0; count < batch.Length && !_stopping && _work.TryDequeue(out var work); count++)
        {
            batch[count] = work;
            if (work.Kind == WorkKind.Message) _messages--;
        }

        return !_stopping;
    }

    public bool TryTakeAsked(out Work work)
    {
        using var hold = new GateHold(gate);
        return _asked.TryDequeue(out work) && !_stopping;
    }
}
