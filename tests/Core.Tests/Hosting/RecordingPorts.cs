using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests.Hosting;

internal sealed record Poke : Event;

internal sealed record Prod : Event;

internal sealed record News : Event;

internal sealed record Gossip : Event;

internal sealed record Heard : Message
{
    public override int Tag => 2 * WireForm.FamilySize;

    public override void Encode(WireWriter writer)
    {
    }
}

internal sealed record Later : Alarm;

internal sealed record Said(int Number) : Message
{
    public override int Tag => WireForm.FamilySize;

    public override void Encode(WireWriter writer) => writer.UInt((ulong)Number);
}

internal delegate void Stepper(in Input input, Effects effects);

internal sealed class Scripted(Stepper step) : IComponent
{
    public void Step(in Input input, Effects effects) => step(input, effects);
}

/// <summary>The world of a node under test: keeps what leaves the node and what it writes.</summary>
internal sealed class RecordingPorts : IClock, INetwork, IDisk, IPowerSwitch, IAgentRunner, IClients, IPinger
{
    public static NodeId Self => new(0);

    public static NodeId Peer => new(1);

    public List<Message> Sent { get; } = [];

    public List<(Answered Answered, Standing Standing)> Answers { get; } = [];

    public List<ClientCall> Lost { get; } = [];

    public long LastWrite { get; private set; }

    public int Wakes { get; private set; }

    public Action? OnWake { get; set; }

    public Instant Now { get; set; }

    public long Date { get; set; }

    public int Level { get; set; }

    public bool SecondHearsLate { get; init; }

    public NodeHost Start(Action<Event, Effects> first, Action<Event, Effects>? second = null) => Start(
        [Poked(first), .. second is null ? Array.Empty<IComponent>() : [Poked(second)]], []);

    public NodeHost Start(Stepper step, IReadOnlyList<Record>? records = null) =>
        Start([new Scripted(step)], records ?? []);

    public NodeHost StartTwice(Stepper step) => Start([new Scripted(step), new Scripted(step)], []);

    public void WakeAfter(TimeSpan delay, int component, Alarm timer)
    {
        Wakes++;
        OnWake?.Invoke();
    }

    public void Send(NodeSet to, Message message) => Sent.Add(message);

    public void Write(long sequence, Record record) => LastWrite = sequence;

    public void Delete(long sequence, RecordRange range) => LastWrite = sequence;

    public void Ask(int component, PowerCall call) => Assert.Fail("no power call expected");

    public void Ask(int component, AgentCall call) => Assert.Fail("no agent call expected");

    public void Ask(int component, PingCall call) => Assert.Fail("no ping expected");

    public void Tell(Answered answered, Standing standing) => Answers.Add((answered, standing));

    public void Lose(ClientCall call) => Lost.Add(call);

    private static Scripted Poked(Action<Event, Effects> action) => new((in Input input, Effects effects) =>
    {
        if (input.Event is not Started) action(input.Event, effects);
    });

    private NodeHost Start(IComponent[] components, IReadOnlyList<Record> records)
    {
        var first = new ComponentKind("first", "only", 1)
        {
            Create = _ => components[0],
            Hears = [typeof(Poke)],
            Raises = components.Length > 1 ? [typeof(News)] : [],
            Tells = [typeof(Gossip)],
            Commands = [typeof(Poke)],
        };
        var second = new ComponentKind("second", "only", 2)
        {
            Create = _ => components[1],
            Hears = [typeof(News), typeof(Prod)],
            Commands = [typeof(Prod)],
            HearsLate = SecondHearsLate,
        };
        var context = new ComponentContext(Self, TestConfiguration.Of(2, new QuorumOptions(), default));
        var stack = new Stack(new Routes(components.Length > 1 ? [first, second] : [first]), context);
        var host = new NodeHost(Self, stack, new Ports(this, this, this, this, this, this, this));
        host.Start(records, date: Date);
        return host;
    }
}
