using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Queues the inputs that a daemon cannot handle at once. A frozen daemon receives them in order when it resumes.
/// <para><b>Slow processor.</b> Each input takes a random time, and is handled at the end of that time, so the daemon
/// reads the clock, sends, writes and sets its timers that much later. Inputs that arrive meanwhile are queued. Agents
/// are separate processes, and are not slowed.</para> <para>Like the kernel's socket buffer, the queue holds a limited
/// number of packets and drops the rest. Local inputs are never dropped.</para>
/// </summary>
internal sealed class NodeInbox(World world, SimNode node)
{
    private const int SocketBuffer = 4096;

    private readonly Queue<Occurrence> _waiting = new();

    // The input whose processing time is running. NodeInput.Worked signals the end of that time.
    private Occurrence? _working;

    // The processing time of the current input ran out while the daemon was frozen.
    private bool _isWorked;
    private RandomSource? _random;
    private SpanDistribution? _takes;

    /// <summary>How long each input takes; null where that is no time at all.</summary>
    public SpanDistribution? Takes
    {
        get => _takes;
        set
        {
            _takes = value;
            Refresh();
        }
    }

    /// <summary>Whether an input can be handled in the moment in which it comes.</summary>
    public bool IsOpen { get; private set; } = true;

    /// <summary>
    /// Updates the inbox after the daemon has frozen or resumed. On resuming, it receives the queued inputs in order.
    /// </summary>
    public void Refresh()
    {
        IsOpen = !node.IsFrozen && _takes is null && _working is null;
        if (node.IsFrozen) return;

        // Queued inputs stay behind the one being processed; otherwise a client's requests could be reordered.
        if (_working is null) Release();
        else if (_isWorked) node.Schedule(delay: 0, NodeInput.Worked, number: 0);
        _isWorked = false;
    }

    public void Add(in Occurrence occurrence)
    {
        if (occurrence.Code == NodeInput.Worked && node.IsFrozen) _isWorked = true;
        else if (occurrence.Code == NodeInput.Worked) Finish();
        else if (node.IsFrozen || _working is not null) Keep(occurrence);
        else Begin(occurrence);
    }

    public void Clear()
    {
        _waiting.Clear();
        _working = null;
        _isWorked = false;
        IsOpen = !node.IsFrozen && _takes is null;
    }

    private void Keep(in Occurrence occurrence)
    {
        if (occurrence.Code != NodeInput.Message || _waiting.Count < SocketBuffer) _waiting.Enqueue(occurrence);
    }

    private void Begin(in Occurrence occurrence)
    {
        _working = occurrence;
        IsOpen = false;
        _random ??= new RandomSource(world.Choices, "processor", world.Configuration.NameOf(node.Id));
        node.Schedule(_takes is null ? 0 : _random.Value.Draw(_takes), NodeInput.Worked, number: 0);
    }

    private void Finish()
    {
        if (_working is not { } done) return;
        node.Handle(done);

        // Handling the input may have ended this incarnation, which clears the inbox.
        if (_working is null) return;
        _working = null;
        IsOpen = _takes is null;
        if (IsOpen) Release();
        else if (_waiting.TryDequeue(out var next)) Begin(next);
    }

    private void Release()
    {
        while (_waiting.TryDequeue(out var occurrence)) world.Simulation.Schedule(delay: 0, occurrence);
    }
}
