using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests.Hosting;

/// <summary>Write, then say: what the host lets out of a node, and when.</summary>
public sealed class NodeHostTests
{
    private static readonly NodeId Peer = RecordingPorts.Peer;

    [Fact]
    public void Each_component_of_a_slow_start_gets_the_date_of_its_own_step()
    {
        var (ports, dates) = (new RecordingPorts { Date = 100 }, new List<long>());
        ports.StartTwice((in Input input, Effects _) =>
        {
            dates.Add(((Started)input.Event).Date);
            ports.Date += 4;
        });
        Assert.Equal([100, 104], dates);
    }

    [Fact]
    public void A_send_waits_until_the_write_before_it_is_durable()
    {
        var world = new RecordingPorts();
        var host = world.Start((_, effects) =>
        {
            effects.Write(new BootRecord(7, default, []));
            effects.Send(Peer, new Said(1));
        });
        host.OnCommand(new Poke());
        Assert.Empty(world.Sent);
        host.OnDurable(world.LastWrite - 1);
        Assert.Empty(world.Sent);
        host.OnDurable(world.LastWrite);
        Assert.Equal([new Said(1)], world.Sent);
    }

    [Theory, InlineData(true), InlineData(false)]
    public void A_message_overtakes_only_the_write_of_a_change_with_a_session(bool hasSession)
    {
        var command = StateCommand.Nothing with { Session = hasSession ? new SessionSequence(1, 1, 1) : null };
        var given = new Overtaking();
        var world = new RecordingPorts();
        var host = world.Start((_, effects) =>
        {
            effects.Write(new BootRecord(7, default, []));
            effects.Write(new LogRecord(new LogEntry(new(1, 1), null, command)));
            effects.Send(Peer, new Said(1));
            effects.Send(Peer, given);
        });
        host.OnCommand(new Poke());
        host.OnDurable(world.LastWrite - 2);
        Assert.Empty(world.Sent);
        host.OnDurable(world.LastWrite - 1);
        Assert.Equal(hasSession ? [given] : [], world.Sent);
        host.OnDurable(world.LastWrite);
        Assert.Equal(2, world.Sent.Count);
    }

    [Fact]
    public void The_answer_to_a_change_passes_only_the_answers_to_other_clients()
    {
        var command = StateCommand.Nothing with { Session = new SessionSequence(1, 1, 1) };
        var (read, own, other) = (new ClientCall(1, 1), new ClientCall(1, 2), new ClientCall(2, 1));
        var world = new RecordingPorts();
        var host = world.Start((_, effects) =>
        {
            effects.Write(new LogRecord(new LogEntry(new(1, 1), null, command)));
            effects.Answer(read, new Reply(IsOfChange: false));
            effects.Answer(own, new Reply(IsOfChange: true));
            effects.Answer(other, new Reply(IsOfChange: true));
        });
        host.OnDurable(world.LastWrite);
        host.OnCommand(new Poke());
        host.OnDurable(world.LastWrite);
        Assert.Equal([other, read, own], world.Answers.Select(each => each.Answered.Call));
    }

    [Fact]
    public void A_send_before_the_write_does_not_wait()
    {
        var world = new RecordingPorts();
        var host = world.Start((_, effects) =>
        {
            effects.Send(Peer, new Said(1));
            effects.Write(new BootRecord(7, default, []));
        });
        host.OnDurable(world.LastWrite);
        host.OnCommand(new Poke());
        Assert.Equal([new Said(1)], world.Sent);
    }

    [Fact]
    public void A_send_waits_for_the_write_behind_the_event_that_caused_it()
    {
        var world = new RecordingPorts();
        var host = world.Start(
            (_, effects) =>
            {
                effects.Write(new BootRecord(7, default, []));
                effects.Raise(new News());
            },
            (_, effects) => effects.Send(Peer, new Said(2)));
        host.OnDurable(world.LastWrite);
        host.OnCommand(new Poke());
        Assert.Empty(world.Sent);
        host.OnDurable(world.LastWrite);
        Assert.Equal([new Said(2)], world.Sent);
    }

    [Fact]
    public void A_component_that_wrote_nothing_speaks_while_another_waits_for_the_disk()
    {
        var world = new RecordingPorts();
        var host = world.Start(
            (_, effects) => effects.Write(new BootRecord(7, default, [])),
            (_, effects) => effects.Send(Peer, new Said(2)));
        host.OnDurable(world.LastWrite);
        host.OnCommand(new Poke());
        host.OnCommand(new Prod());
        Assert.Equal([new Said(2)], world.Sent);
    }

    [Fact]
    public void Held_sends_leave_in_the_order_in_which_they_were_asked_for()
    {
        var world = new RecordingPorts();
        var count = 0;
        var host = world.Start((_, effects) =>
        {
            effects.Write(new BootRecord(7, default, []));
            effects.Send(Peer, new Said(++count));
        });
        for (var i = 0; i < 5; i++) host.OnCommand(new Poke());
        host.OnDurable(world.LastWrite);
        Assert.Equal(Enumerable.Range(1, 5).Select(number => new Said(number)), world.Sent);
    }

    [Fact]
    public void Nothing_leaves_before_the_number_of_this_incarnation_is_durable()
    {
        var world = new RecordingPorts();
        var host = world.Start((_, effects) => effects.Send(Peer, new Said(1)));
        host.OnCommand(new Poke());
        Assert.Empty(world.Sent);
    }

    [Fact]
    public void After_a_halt_not_even_the_rest_of_the_step_is_carried_out()
    {
        var world = new RecordingPorts();
        NodeHost? host = null;
        host = world.Start((_, effects) =>
        {
            effects.After(TimeSpan.Zero, new Later());
            effects.Send(Peer, new Said(1));
        });
        host.OnDurable(world.LastWrite);
        world.OnWake = () => host.Halt("crash between two effects");
        host.OnCommand(new Poke());
        host.OnCommand(new Poke());
        Assert.Empty(world.Sent);
        Assert.Equal(1, world.Wakes);
    }

    [Fact]
    public void A_disk_that_never_answers_ends_the_node_and_not_its_memory()
    {
        var world = new RecordingPorts();
        var host = world.Start((_, effects) => effects.Send(Peer, new Said(1)));
        for (var i = 0; i <= NodeHost.MaxHeld; i++) host.OnCommand(new Poke());
        Assert.True(host.IsHalted);
        Assert.Contains("disk", host.HaltReason);
    }

    [Fact]
    public void Two_lives_never_share_an_incarnation()
    {
        ulong seen = 0;
        var world = new RecordingPorts();
        Stepper note = (in Input input, Effects _) => seen = (input.Event as Started)?.Incarnation ?? seen;
        world.Start(note);
        Assert.Equal(1UL, seen);
        world.Start(note, [new BootRecord(41, default, [])]);
        Assert.Equal(42UL, seen);
    }

    private sealed record Reply(bool IsOfChange) : ClientAnswer
    {
        public override int Tag => StateChanged.Wire.Tag;

        internal override bool MayOvertake => IsOfChange;

        public override void Encode(WireWriter writer) => writer.UInt(1);
    }

    private sealed record Overtaking : Message
    {
        public override int Tag => EntriesGiven.Wire.Tag;

        internal override bool MayOvertake => true;

        public override void Encode(WireWriter writer) => writer.UInt(1);
    }
}
