using Ocf.Hosting;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Times of agents, as <c>ocf agent measure</c> writes them.</summary>
public sealed class AgentModelsTests
{
    private const string Slow = """
        agents:
          - agent: "ocf:heartbeat:IPaddr2"
            start: 2s
            stop: 1s..3s
            monitor: "normal(100ms, 10ms)"
            promote: 5s
            primary-until-stopped: true
            fails: 1%

        """;

    [Fact]
    public void What_is_written_reads_back_the_same()
    {
        var models = Read(Slow).Value;
        Assert.NotNull(models);
        Assert.Equal(SpanDistribution.Fixed(TimeSpan.FromSeconds(2)), models.Of("ocf:heartbeat:IPaddr2").Start);
        var model = models.Of("ocf:heartbeat:IPaddr2");
        Assert.Equal(SpanDistribution.Fixed(TimeSpan.FromSeconds(5)), model.Of(AgentAction.Promote));
        Assert.Equal(model.Stop, model.Of(AgentAction.Demote));
        Assert.Equal(AgentModel.Usual, models.Of("ocf:heartbeat:Dummy"));
        var again = Read(AgentModelsWriter.Write(models)).Value;
        Assert.Equal(models.Of("ocf:heartbeat:IPaddr2"), again?.Of("ocf:heartbeat:IPaddr2"));
        Assert.Empty(models.Only(["ocf:heartbeat:Dummy"]).All);
    }

    [Fact]
    public void A_mistake_is_named_with_its_place()
    {
        var read = Read(Slow.Replace("start: 2s", "start: soon"));
        Assert.Equal(3, Assert.Single(read.Diagnostics).Line);
    }

    [Fact]
    public void The_agents_of_Debian_are_known() =>
        Assert.NotEqual(AgentModel.Usual, AgentModels.Measured.Of("ocf:heartbeat:IPaddr2"));

    private static ReadResult<AgentModels> Read(string text) => AgentModels.Read(text, "times.yaml");
}
