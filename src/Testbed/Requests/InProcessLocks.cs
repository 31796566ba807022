using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Measures the cost of a lock inside the node that is its master: only the steps of the lock manager, without a
/// socket.
/// </summary>
internal sealed class InProcessLocks
{
    private static readonly NodeId Self = new(0);

    private readonly LockManager _manager = new(Self, IdleBench.Cluster(1));
    private readonly Effects _effects = new();
    private readonly Queue<Event> _events = [];
    private ulong _calls;

    /// <summary>Creates a lock manager and tells it that it is the only member of a quorate view.</summary>
    public InProcessLocks() =>
        Process(new QuorumDecided(
            new View(new ViewId(Epoch: 1, Self), [new Member(Self, Incarnation: 1, Born: 1)], [1], FeatureLevel.Locks),
            Quorate: true));

    /// <summary>Acquires and releases one lock, and returns the elapsed time in ticks.</summary>
    public long TimeAcquireAndRelease()
    {
        var began = Stopwatch.GetTimestamp();
        var call = new ClientCall(Session: 1, ++_calls);
        var response = Process(
            new TakeLock("own", LockMode.Exclusive, Timeout.InfiniteTimeSpan, Text: "", Owner: "") { Call = call });
        Invariant.That(response is LockTold { Outcome: LockOutcome.Granted });
        Process(new CallEnded(call));
        return Stopwatch.GetElapsedTime(began).Ticks;
    }

    /// <summary>
    /// Feeds an event to the lock manager, followed by every message that it sends as a result. Returns its last answer
    /// to the client, or null if it gave none.
    /// </summary>
    private ClientAnswer? Process(Event first)
    {
        ClientAnswer? answer = null;
        _events.Enqueue(first);
        while (_events.TryDequeue(out var next))
        {
            _manager.Step(new Input(Now: default, Self, next), _effects);
            for (var i = 0; i < _effects.Count; i++)
                if (_effects[i].Event is Answered answered) answer = answered.Answer;
                else if (_effects[i].Kind == EffectKind.Send) _events.Enqueue(_effects[i].Event);
            _effects.Clear();
        }

        return answer;
    }
}
