using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>The shrinker accepts a smaller scenario only if <see cref="Failure.IsIn"/> its run.</summary>
public sealed class FailureKindTests
{
    private const string Stopped = "web-ip does not run as a whole on 3 nodes, although it can";

    private static readonly RunResult Sound = ScenarioRunner.Run(
        ScenarioTexts.Read("""
            ocf: 1
            name: names
            cluster:
              nodes: [alice, bob, carol]
              fencing: [{id: pdu, agent: "sim:power-switch"}]
              resources: [{id: web-ip, agent: "ocf:heartbeat:Dummy"}, {id: db, agent: "ocf:heartbeat:Dummy"}]
            steps: [{at: 1s, standby: bob}]
            expect: {invariants: [converges]}
            """),
        seed: 1);

    [Theory]
    [InlineData(Stopped, "db does not run as a whole on 2 nodes, although it can", true)]
    [InlineData(Stopped, "alice and bob have not come together in one view", false)]
    [InlineData(Stopped, "web-ip runs with former parameters on bob", false)]
    [InlineData("bob does not take alice, bob and carol for quorate", "carol does not take carol for quorate", true)]
    [InlineData("bob installs view 12.0 for 'a b'", "alice installs view 3.1 for 'c'", true)]
    public void A_failure_keeps_its_kind_while_names_and_numbers_change(string large, string small, bool isSame) =>
        Assert.Equal(isSame, Failure.FirstOf(Breaking(large))?.IsIn(Breaking(small)));

    private static RunResult Breaking(string sentence) => Sound with
    {
        Promises = [new PromiseResult(ResourcesTestbed.Converges, new(FailureKind.Liveness, TimeSpan.Zero, sentence))],
    };
}
