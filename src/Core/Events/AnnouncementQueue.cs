using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// Queues lines for a topic of the cluster, and limits how many are submitted to the replicated log at once (paper
/// 4.8.3). Each line needs one command in the log. Without a limit, a burst of lines would leave no room for the
/// commands of clients. Such a burst occurs when a node loses quorum and stops all its resources together.
/// </summary>
internal sealed class AnnouncementQueue
{
    /// <summary>
    /// The most lines that are submitted and not yet applied. This is half the number of commands that a node sends to
    /// the leader at once. A leaving node does not wait for the queued lines.
    /// </summary>
    private const int MaxInFlight = 128;

    /// <summary>
    /// Beyond this limit the oldest lines are dropped, because newer ones describe the current state.
    /// </summary>
    private const int MaxWaiting = 10_000;

    private readonly Queue<StateCommand> _waiting = new();
    private int _inFlight;

    public void Add(StateCommand command, Effects effects)
    {
        Invariant.That(_waiting.Count == 0 || _inFlight == MaxInFlight);
        if (_waiting.Count == MaxWaiting) _waiting.Dequeue();
        _waiting.Enqueue(command);
        SubmitWaiting(effects);
    }

    /// <summary>Called when the command of a submitted line has completed, which makes room for the next.</summary>
    public void OnCommandDone(Effects effects)
    {
        Invariant.That(_inFlight > 0);
        _inFlight--;
        SubmitWaiting(effects);
    }

    /// <summary>
    /// Discards the queued lines. Called when the topic is removed, because a line would open it again.
    /// </summary>
    public void Clear() => _waiting.Clear();

    private void SubmitWaiting(Effects effects)
    {
        while (_inFlight < MaxInFlight && _waiting.TryDequeue(out var command))
        {
            effects.Raise(new ComponentCommand(command, this));
            _inFlight++;
        }
        Invariant.That(_waiting.Count <= MaxWaiting);
    }
}
