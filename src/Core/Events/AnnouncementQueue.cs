using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// Queues lines for a topic of the cluster, and limits how many are submitted to the log at once (paper 4.8.3). A node
/// that loses quorum stops all its resources together, and one command per line would leave no room for the commands of
/// clients.
/// </summary>
internal sealed class AnnouncementQueue
{
    /// <summary>
    /// The most lines that are submitted and not yet applied. This is half the number of commands that a node sends to
    /// the leader at once. A leaving node does not wait for the queued lines.
    /// </summary>
    private const int MaxUnderWay = 128;

    /// <summary>
    /// Beyond this limit the oldest lines are dropped, because newer ones describe the current state.
    /// </summary>
    private const int MaxWaiting = 10_000;

    private readonly Queue<StateCommand> _waiting = new();
    private int _underWay;

    public void Add(StateCommand line, Effects effects)
    {
        Invariant.That(_waiting.Count == 0 || _underWay == MaxUnderWay);
        if (_waiting.Count == MaxWaiting) _waiting.Dequeue();
        _waiting.Enqueue(line);
        SubmitWaiting(effects);
    }

    /// <summary>Called when the command of a submitted line has completed, which makes room for the next.</summary>
    public void OnDone(Effects effects)
    {
        Invariant.That(_underWay > 0);
        _underWay--;
        SubmitWaiting(effects);
    }

    /// <summary>
    /// Discards the queued lines. Called when the topic is removed, because a line would open it again.
    /// </summary>
    public void Clear() => _waiting.Clear();

    private void SubmitWaiting(Effects effects)
    {
        while (_underWay < MaxUnderWay && _waiting.TryDequeue(out var line))
        {
            effects.Raise(new ComponentCommand(line, this));
            _underWay++;
        }
        Invariant.That(_waiting.Count <= MaxWaiting);
    }
}
