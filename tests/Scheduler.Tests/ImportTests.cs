namespace Ocf.Tests;

/// <summary>The importer uses every element of a CIB, or names it with its line.</summary>
public sealed class ImportTests
{
    [Fact]
    public void What_is_not_supported_is_named_with_its_line()
    {
        var remark = Assert.Single(new SmallCib
        {
            Resources = SmallCib.Dummy("A"),
            Constraints = """<rsc_moonphase id="x" rsc="A"/>""",
        }.Read().Unsupported);
        Assert.Contains("rsc_moonphase", remark.What, StringComparison.Ordinal);
        Assert.True(remark.Line > 1);
    }

    [Fact]
    public void An_attribute_that_is_not_supported_is_named_with_its_own_line()
    {
        var cib = Pacemaker.CibReader.Read("<cib\n epoch='1'\n moon='full' xmlns:x='y'/>", 1);
        Assert.Equal(new Pacemaker.CibRemark(3, "cib moon"), Assert.Single(cib.Unsupported));
    }

    [Fact]
    public void A_reference_stands_for_an_element_that_may_come_later()
    {
        var cib = new SmallCib
        {
            Resources = SmallCib.Dummy("A", """<meta_attributes id-ref="m-target-role"/>""")
                + SmallCib.Dummy("B", SmallCib.Meta("target-role", "Stopped")),
        };
        Assert.Equal("", cib.Actions());
        Assert.Empty(cib.Read().Unsupported);
    }

    [Fact]
    public void A_sound_cluster_leaves_nothing_over() =>
        Assert.Empty(new SmallCib { Resources = SmallCib.Dummy("A") }.Probed("A").Read().Unsupported);

    [Fact]
    public void A_resource_whose_agent_was_exchanged_restarts() => Assert.Equal(
        "delete A@n1, start A@n1, stop A@n1",
        new SmallCib { Resources = SmallCib.Dummy("A", SmallCib.Meta("resource-stickiness", "1")) }
            .Did("n1", "A", "start", agent: "Stateful").Did("n2", "A", "monitor", 7).Actions());

    [Fact]
    public void A_removed_resource_is_stopped_and_forgotten() => Assert.Equal(
        "delete A@n1, delete A@n2, stop A@n1",
        new SmallCib().Did("n1", "A", "start").Did("n2", "A", "monitor", 7).Actions());

    /// <summary>Only the order of a listed set lets B run without A, which is stopped.</summary>
    [Theory]
    [InlineData("", "")]
    [InlineData("listed", "start B@n1")]
    public void A_set_depends_on_its_beginning_or_its_end(string ordering, string actions) => Assert.Equal(
        actions,
        new SmallCib
        {
            Resources = SmallCib.Dummy("A", SmallCib.Meta("target-role", "Stopped")) + SmallCib.Dummy("B"),
            Constraints = $"""
                <rsc_colocation id="c" score="INFINITY">
                  <resource_set id="s" {(ordering == "" ? "" : $"ordering='{ordering}'")}>
                    <resource_ref id="A"/><resource_ref id="B"/>
                  </resource_set>
                </rsc_colocation>
                """,
        }.Actions());

    [Fact]
    public void A_rule_looks_at_the_node() => Assert.Equal(
        "start A@n2",
        new SmallCib
        {
            Resources = SmallCib.Dummy("A"),
            Constraints = """
                <rsc_location id="l" rsc="A">
                  <rule id="r" score="-INFINITY">
                    <expression id="e" attribute="#uname" operation="eq" value="n1"/>
                  </rule>
                </rsc_location>
                """,
        }.Actions());
}
