using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Queues the inputs that a daemon cannot handle at once. A frozen daemon receives them in order when it resumes.
/// <para>
/// The inbox also simulates a slow processor. Each input takes a random time, and is handled at the end of that time.
/// So the daemon reads the clock, sends, writes and sets its timers that much later. Inputs that arrive meanwhile are
/// queued. Agents are separate processes, and are not slowed.
/// </para>
/// <para>
/// Like the kernel's socket buffer, the queue holds a limited number of packets and drops the rest. Local inputs are
/// never dropped.
/// </para>
/// </summary>
internal sealed class NodeInbox(World world, SimNode node)
{
    private const int SocketBufferPackets = 4096;

    private readonly Queue<ScheduledEvent> _waiting = new();

    // The input whose processing time is running. NodeInput.ProcessingDone signals the end of that time.
    private ScheduledEvent? _currentInput;

    // The processing time of the current input ran out while the daemon was frozen.
    private bool _hasFinishedWhileFrozen;
    private RandomSource? _random;
    private SpanDistribution? _processingTime;

    /// <summary>How long each input takes to process; null if the processor is not slowed.</summary>
    public SpanDistribution? ProcessingTime
    {
        get => _processingTime;
        set
        {
            _processingTime = value;
            Refresh();
        }
    }

    /// <summary>Whether an input can be handled in the moment in which it comes.</summary>
    public bool CanHandleImmediately { get; private set; } = true;

    /// <summary>
    /// Updates the inbox after the daemon has frozen or resumed, or its processing time has changed. A daemon that
    /// resumes receives the queued inputs in order.
    /// </summary>
    public void Refresh()
    {
        CanHandleImmediately = !node.IsFrozen && _processingTime is null && _currentInput is null;
        if (node.IsFrozen) return;

        // Queued inputs stay behind the one being processed; otherwise a client's requests could be reordered.
        if (_currentInput is null) RescheduleWaiting();
        else if (_hasFinishedWhileFrozen) node.Schedule(delay: 0, NodeInput.ProcessingDone, number: 0);
        _hasFinishedWhileFrozen = false;
    }

    /// <summary>Accepts an input that cannot be handled at once, or the signal <c>ProcessingDone</c>.</summary>
    public void Add(in ScheduledEvent occurrence)
    {
        if (occurrence.Code == NodeInput.ProcessingDone && node.IsFrozen) _hasFinishedWhileFrozen = true;
        else if (occurrence.Code == NodeInput.ProcessingDone) FinishProcessing();
        else if (node.IsFrozen || _currentInput is not null) Enqueue(occurrence);
        else StartProcessing(occurrence);
    }

    public void Clear()
    {
        _waiting.Clear();
        _currentInput = null;
        _hasFinishedWhileFrozen = false;
        CanHandleImmediately = !node.IsFrozen && _processingTime is null;
    }

    private void Enqueue(in ScheduledEvent occurrence)
    {
        var isPacket = occurrence.Code == NodeInput.Message;
        if (!isPacket || _waiting.Count < SocketBufferPackets) _waiting.Enqueue(occurrence);
    }

    private void StartProcessing(in ScheduledEvent occurrence)
    {
        _currentInput = occurrence;
        CanHandleImmediately = false;
        _random ??= new RandomSource(world.Choices, "processor", world.Configuration.NameOf(node.Id));
        node.Schedule(
            _processingTime is null ? 0 : _random.Value.Draw(_processingTime), NodeInput.ProcessingDone, number: 0);
    }

    private void FinishProcessing()
    {
        if (_currentInput is not { } input) return;
        node.Handle(input);

        // Handling the input may have ended this incarnation, which clears the inbox.
        if (_currentInput is null) return;
        _currentInput = null;
        CanHandleImmediately = _processingTime is null;
        if (CanHandleImmediately) RescheduleWaiting();
        else if (_waiting.TryDequeue(out var next)) StartProcessing(next);
    }

    private void RescheduleWaiting()
    {
        while (_waiting.TryDequeue(out var occurrence)) world.Simulation.Schedule(delay: 0, occurrence);
    }
}
