using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Without fencing a lost node counts as off before the members have reported in the new view.</summary>
public sealed class LostInstanceTests
{
    private const string Text = """
        ocf: 1
        name: notified
        limit: 2m
        cluster:
          nodes: {count: 3}
          properties: {fencing-enabled: false}
          resources:
            - {id: db, agent: "ocf:pacemaker:Stateful", clone: {promotable: true, notify: true}}
          constraints:
            - {location: promoted db on n3, score: 100}
        steps:
          - {at: 20s, id: lost, power-off: n3}
        expect:
          eventually:
            - {id: notified, that: "promoted(db) == 1 and missed_news(db) == 0", after: lost, within: 20s,
               hold: 20s}
          sometimes:
            - {id: lost-one, that: "active(db) == 2", from: lost}
        """;

    [Fact]
    public void Its_peers_are_notified_all_the_same()
    {
        var scenario = Assert.IsType<Scenario>(ScenarioReader.Read(Text, "notified").Value);
        for (ulong seed = 1; seed <= 10; seed++) Assert.Equal(Verdict.Held, ScenarioRunner.Run(scenario, seed).Verdict);
    }
}
