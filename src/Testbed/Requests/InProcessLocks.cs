using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Sim;

namespace Ocf.Cli;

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

    public InProcessLocks() =>
        Run(new QuorumDecided(
            new View(new ViewId(Epoch: 1, Self), [new Member(Self, Incarnation: 1, Born: 1)], [1], FeatureLevel.Locks),
            Quorate: true));

    /// <returns>How many ticks it took to take and release a lock.</returns>
    public long Turn()
    {
        var began = Stopwatch.GetTimestamp();
        var call = new ClientCall(Session: 1, ++_calls);
        var response = Run(
            new TakeLock("own", LockMode.Exclusive, Timeout.InfiniteTimeSpan, Text: "", Owner: "") { Call = call });
        Invariant.That(response is LockTold { Outcome: LockOutcome.Granted });
        Run(new CallEnded(call));
        return Stopwatch.GetElapsedTime(began).Ticks;
    }

    private ClientAnswer? Run(Event first)
    {
        ClientAnswer? answer = null;
        for (_events.Enqueue(first); _events.TryDequeue(out var next); _effects.Clear())
        {
            _manager.Step(new Input(Now: default, Self, next), _effects);
            for (var i = 0; i < _effects.Count; i++)
                if (_effects[i].Event is Answered answered) answer = answered.Answer;
                else if (_effects[i].Kind == EffectKind.Send) _events.Enqueue(_effects[i].Event);
        }

        return answer;
    }
}
