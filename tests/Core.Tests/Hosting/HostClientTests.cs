using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests.Hosting;

/// <summary>Paper 3.3.2: what clients on a node ask its components, and are answered.</summary>
public sealed class HostClientTests
{
    private static readonly ClientCall Call = new(1, 2);

    private readonly RecordingPorts _ports = new();

    [Fact]
    public void An_answer_waits_for_the_write_that_it_rests_on()
    {
        var host = _ports.Start((asked, effects) =>
        {
            effects.Write(new Fact());
            effects.Answer(((Question)asked).Call, new Reaction());
        });
        host.OnCommand(new Question { Call = Call });
        Assert.Empty(_ports.Answers);
        host.OnDurable(_ports.LastWrite);
        Assert.Equal(new Answered(Call, new Reaction(), IsLast: true), Assert.Single(_ports.Answers).Answered);
    }

    [Fact]
    public void Another_node_cannot_ask_in_the_name_of_a_client()
    {
        var asked = 0;
        var host = _ports.Start((_, _) => asked++);
        host.OnMessage(RecordingPorts.Peer, new Question { Call = Call });
        Assert.Equal(0, asked);
    }

    [Fact]
    public void Clients_lose_their_answers_before_a_silent_disk_ends_the_node()
    {
        var host = _ports.Start((asked, effects) =>
        {
            effects.Write(new Fact());
            effects.Answer(((Question)asked).Call, new Reaction());
        });
        for (var i = 0; i < NodeHost.MaxHeld; i++) host.OnCommand(new Question { Call = Call });
        Assert.False(host.IsHalted);
        Assert.Equal(NodeHost.MaxHeld / 2, _ports.Lost.Count);
    }

    private sealed record Question : ClientRequest
    {
        public override int Tag => WireForm.FamilySize + 1;

        public override void Encode(WireWriter writer)
        {
        }
    }

    private sealed record Reaction : ClientAnswer
    {
        public override int Tag => WireForm.FamilySize + 2;

        public override void Encode(WireWriter writer)
        {
        }
    }

    private sealed record Fact : Record
    {
        public override int Tag => WireForm.FamilySize + 3;

        public override void Encode(WireWriter writer)
        {
        }
    }
}
