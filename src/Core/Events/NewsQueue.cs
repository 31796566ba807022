using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// Lines for a topic of the cluster that wait for the log (paper 4.8.3). A node that loses quorum stops all its
/// resources at once, and a command for each line would leave no room for the commands of clients.
/// </summary>
internal sealed class NewsQueue
{
    /// <summary>Half of what a node gives the leader at once. A node that leaves waits for none of the rest.</summary>
    private const int MaxUnderWay = 128;

    /// <summary>With more the oldest lines go, because newer ones say what holds now.</summary>
    private const int MaxWaiting = 10_000;

    private readonly Queue<StateCommand> _waiting = new();
    private int _underWay;

    public void Add(StateCommand line, Effects effects)
    {
        Invariant.That(_waiting.Count == 0 || _underWay == MaxUnderWay);
        if (_waiting.Count == MaxWaiting) _waiting.Dequeue();
        _waiting.Enqueue(line);
        GoOn(effects);
    }

    public void OnDone(Effects effects)
    {
        Invariant.That(_underWay > 0);
        _underWay--;
        GoOn(effects);
    }

    /// <summary>The topic is removed, and a line would open it again.</summary>
    public void Clear() => _waiting.Clear();

    private void GoOn(Effects effects)
    {
        for (; _underWay < MaxUnderWay && _waiting.TryDequeue(out var line); _underWay++)
            effects.Raise(new ComponentCommand(line, this));
        Invariant.That(_waiting.Count <= MaxWaiting);
    }
}
