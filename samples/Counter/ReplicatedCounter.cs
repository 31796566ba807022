using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Sample.Counter;

/// <summary>
/// A counter that every node of a cluster shows. Any node takes an increment; the coordinator of the members adds it,
/// and tells the others.
/// </summary>
/// <param name="waitsForDisk">
/// Whether a node shows a value only once it is on its disk. Without that a crash takes back what users have seen.
/// </param>
public sealed class ReplicatedCounter(NodeId self, bool waitsForDisk) : IComponent, IReported
{
    private QuorumDecided? _members;
    private int _value;
    private int _shown;

    public IEnumerable<StatusValue> Status => [new("value", _shown)];

    public static ComponentKind KindOf(bool waitsForDisk) =>
        new("counter", "replicated", ComponentKind.FirstPluginFamily)
        {
            Create = node => new ReplicatedCounter(node.Self, waitsForDisk),
            Messages = [Increment.Wire, CounterIs.Wire, IsOnDisk.Wire],
            Records = [LastValue.Wire],
            Hears = [typeof(QuorumDecided)],
            Tells = [typeof(ValueShown)],
            Commands = [typeof(Increment)],
        };

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                _value = started.Records is [LastValue last] ? last.Value : 0;
                Show(_value, effects);
                break;
            case QuorumDecided decided:
                // Another node may coordinate now, and a member may have been away.
                _members = decided;
                effects.Send(decided.View.Nodes - self, new CounterIs(_value));
                break;
            case Increment when _members is { Quorate: true, View: var view }:
                if (view.Coordinator != self)
                {
                    effects.Send(view.Coordinator, new Increment());
                    break;
                }

                Take(_value + 1, effects);
                effects.Send(view.Nodes - self, new CounterIs(_value));
                break;
            case CounterIs told when told.Value > _value:
                Take(told.Value, effects);
                break;
            case IsOnDisk kept:
                Show(kept.Value, effects);
                break;
        }
    }

    private void Take(int value, Effects effects)
    {
        _value = value;
        effects.Write(new LastValue(value));
        // What a node says waits for what it has written, even if it says it to itself.
        if (waitsForDisk) effects.Send(self, new IsOnDisk(value));
        else Show(value, effects);
    }

    private void Show(int value, Effects effects)
    {
        _shown = value;
        effects.Raise(new ValueShown(value));
    }
}

/// <summary>Asked by a user, and passed on to the coordinator.</summary>
[Wire(ComponentKind.FirstPluginFamily, 0)]
public sealed partial record Increment : Message;

[Wire(ComponentKind.FirstPluginFamily, 1)]
public sealed partial record CounterIs(int Value) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Said by a node to itself.</summary>
[Wire(ComponentKind.FirstPluginFamily, 2)]
public sealed partial record IsOnDisk(int Value) : Message;

[Wire(ComponentKind.FirstPluginFamily, 3)]
public sealed partial record LastValue(int Value) : Record;

/// <summary>For the checker: users of this node see another value.</summary>
public sealed record ValueShown(int Value) : Event;
