using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;

namespace Ocf.Sim.Tests;

/// <summary>
/// One node of a run whose messages are sometimes wrong: changed in one field, repeated, stale, withheld, or sent to
/// another node. It may end itself by that. The other nodes must not throw.
/// </summary>
internal sealed class FaultyPeer(int seed)
{
    private const int MaxPerType = 6;

    private readonly Random _random = new(seed);
    private readonly Dictionary<Type, Habit> _habits = [];
    private readonly WireWriter _writer = new();

    /// <summary>What it has done wrong, in order.</summary>
    public List<string> Faults { get; } = [];

    /// <summary>The types of the messages that other nodes have dropped.</summary>
    public HashSet<string> Dropped { get; } = [];

    /// <summary>Healthy nodes that a healthy node has found at fault.</summary>
    public NodeSet Framed { get; private set; }

    public RunOptions Options => new() { HasFaultyPeer = true, StopAtFailure = false, BuildStack = Build };

    private bool HasFaultyArbiter => seed % 2 == 0;

    private Stack Build(ClusterConfiguration cluster, NodeId self)
    {
        var faulty = new NodeId((byte)(seed / 2 % 3 % cluster.Nodes.Count));
        var incarnation = new Incarnation();
        return Composition.Build(cluster, self, (_, sound) => self == faulty
            ? new Faulty(sound, this, cluster, self, incarnation)
            : new Healthy(sound, this, report => Note(self, faulty, report)));
    }

    private void Note(NodeId witness, NodeId faulty, PeerMisbehaved report)
    {
        Dropped.Add(report.Message.GetType().Name);
        if (!report.IsSenderAtFault || report.Node == faulty) return;
        // The faulty node may be the other witness.
        Framed += report.Node;
        Faults.Add($"({witness} rejects {report.Message.GetType().Name} of {report.Node})");
    }

    private void Send(in Effect effect, ClusterConfiguration cluster, NodeId self, Effects effects)
    {
        var (message, others) = ((Message)effect.Event, effect.To - self);
        if (effect.To.Contains(self)) effects.Send(self, message, effect.Delay);
        if (others.IsEmpty) return;
        // Each run has a few types of wrong messages: with all of them the node would not stay a member for long.
        if (!_habits.TryGetValue(message.GetType(), out var habit))
            _habits[message.GetType()] = habit = new Habit(message, _random.Next(RarityOf(message)) == 0);
        if (_random.Next(4) == 0) habit.Earlier = message;
        if (!habit.IsWrong || habit.Faults == MaxPerType || _random.Next(2 + habit.Sent++ / 4) > 0)
        {
            effects.Send(others, message, effect.Delay);
            return;
        }

        habit.Faults++;
        var (wrong, to, what) = _random.Next(12) switch
        {
            0 => (message, others, "repeated"),
            1 => (habit.Earlier, others, "stale"),
            2 => (message, cluster.AllNodes - self, "to all"),
            3 => (message, NodeSet.Empty, "withheld"),
            _ => Spoil(message, _random.Next(4) == 0 ? NodeSet.Of(others.Lowest) : others),
        };
        Faults.Add($"{message.GetType().Name} {what}");
        effects.Send(what == "repeated" ? others : what == "withheld" ? to : others - to, message, effect.Delay);
        effects.Send(to, wrong, effect.Delay);
    }

    /// <summary>What the lowest layers send is in every run, and hides the rest if it is wrong.</summary>
    private static int RarityOf(Message message) =>
        message is Data or Acknowledge or Heartbeat or Propose or Accept or Install ? 16 : 3;

    /// <summary>A request to an arbiter, or its answer, with a wrong message in it.</summary>
    private Event SpoilInner(Event outer)
    {
        var field = outer.GetType().GetProperties().FirstOrDefault(each => each.PropertyType == typeof(Message));
        if (field?.GetValue(outer) is not Message inner || _random.Next(4) > 0) return outer;
        var (wrong, _, what) = Spoil(inner, NodeSet.Empty);
        Faults.Add(what);
        // The host has looked at this answer before it was changed.
        if (outer is Reply && !wrong.IsPlausible) return outer;
        var copy = outer with { };
        field.SetValue(copy, wrong);
        return copy;
    }

    /// <summary>Only what the codec can write and read reaches a component.</summary>
    private (Message Wrong, NodeSet To, string What) Spoil(Message message, NodeSet to)
    {
        var values = new WrongValues(_random);
        try
        {
            _writer.Clear();
            Codec.Encode(values.Spoil(message), _writer);
            return (Composition.Codec.DecodeMessage(_writer.Written) ?? message, to, values.Path);
        }
        catch (Exception failure) when (failure is InvariantViolation or OverflowException)
        {
            return (message, to, "unchanged");
        }
    }

    private sealed class Habit(Message first, bool isWrong)
    {
        public bool IsWrong => isWrong;

        public Message Earlier { get; set; } = first;

        public int Sent { get; set; }

        public int Faults { get; set; }
    }

    private sealed class Incarnation
    {
        public bool IsOver { get; set; }
    }

    private sealed class Faulty(
        IComponent sound, FaultyPeer peer, ClusterConfiguration cluster, NodeId self, Incarnation incarnation)
        : IComponent
    {
        private readonly Effects _own = new();

        public void Step(in Input input, Effects effects)
        {
            _own.Clear();
            try
            {
                if (!incarnation.IsOver) sound.Step(input, _own);
            }
            catch (Exception failure) when (failure is InvariantViolation or SystemException)
            {
                incarnation.IsOver = true; // It falls silent, as a daemon that has crashed.
            }

            for (var i = 0; i < _own.Count && !incarnation.IsOver; i++)
                if (_own[i].Kind == EffectKind.Send) peer.Send(_own[i], cluster, self, effects);
                else if (_own[i].Event is Request asked) effects.Ask((Request)peer.SpoilInner(asked), _own[i].Delay);
                else if (_own[i].Event is PeerMisbehaved report && report.Node == self) incarnation.IsOver = true;
                else Altered.Repeat(_own[i], effects);
        }
    }

    /// <summary>Also reads the status, which may show what a peer has sent.</summary>
    private sealed class Healthy(IComponent sound, FaultyPeer peer, Action<PeerMisbehaved> note) : IComponent, IReported
    {
        private int _steps;

        public IEnumerable<StatusValue> Status => (sound as IReported)?.Status ?? [];

        public IEnumerable<string> Warnings => (sound as IReported)?.Warnings ?? [];

        public void Step(in Input input, Effects effects)
        {
            var isSpoilt = input.Event is Reply && peer.HasFaultyArbiter;
            sound.Step(isSpoilt ? input with { Event = peer.SpoilInner(input.Event) } : input, effects);
            if (input.Event is PeerMisbehaved report) note(report);
            if (++_steps % 128 == 0) _ = Status.Count() + Warnings.Count();
        }
    }
}
