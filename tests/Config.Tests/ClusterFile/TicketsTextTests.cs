namespace Ocf.Tests;

public sealed class TicketsTextTests
{
    private const string Text = """
        ocf: 1
        name: north
        cluster:
          name: north
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch"}]
          resources: [{id: db, agent: "ocf:heartbeat:Dummy"}, {id: web, agent: "ocf:heartbeat:Dummy"}]
          constraints: [{ticket: db needs geo}]
          tickets: [{id: geo, sites: [north, south], arbiters: [{host: a}], expire: 20s}]
        steps: [{at: 1s, grant: {ticket: geo}}]
        expect: {sometimes: [{id: runs, that: running(db)}]}
        """;

    [Fact]
    public void A_lease_is_renewed_after_half_of_its_time() => Assert.Contains(
        Configuration.SettingList.Of(Sample.Read(Text).Cluster).All,
        each => each is { Path: "tickets.geo.renewal-freq", Value: "10s" });

    [Theory]
    [InlineData("goe", 1), InlineData("Geo", 1), InlineData("geo", 0), InlineData("backup", 0)]
    public void A_name_that_is_one_typo_from_an_arbitrated_ticket_gets_a_warning(string name, int count)
    {
        var text = Text.Replace("needs geo}", $"needs geo}}, {{ticket: web needs {name}}}");
        var found = Scenarios.ScenarioReader.Read(text, "sample.yaml").Diagnostics;
        Assert.Equal(count, found.Count(each => each.Line == 8 && each.Message.EndsWith("Did you mean 'geo'?")));
    }

    [Theory]
    [InlineData("north, south", "west, south", "lacks this cluster")]
    [InlineData("north, south", "north, north", "each once")]
    [InlineData("{host: a}", "{host: a}, {host: b}", "list 1, 3 or 5")]
    [InlineData("{host: a}", "{host: a}, {host: b}, {host: a}", "would count twice")]
    [InlineData("20s", "20s, renewal-freq: 19s", "longer than 'renewal-freq'")]
    [InlineData("20s", "25h", "from 1s to 24h")]
    [InlineData("needs geo", "needs geo, loss-policy: freeze", "keeps it running")]
    [InlineData("needs geo", "needs geo, loss-policy: fence", "needs a quorum")]
    [InlineData("id: db,", "id: db, meta: {allow-migrate: true},", "remove its 'allow-migrate'")]
    [InlineData("id: db,", "id: db, stop-timeout: 1m,", "before 'db' has stopped")]
    [InlineData("needs geo}", "needs geo}, {order: db then web}", "before 'db' has stopped")]
    public void What_cannot_be_safe_is_refused(string part, string replacement, string error) =>
        Assert.Contains(error, Sample.ErrorOf(Text.Replace(part, replacement)));
}
