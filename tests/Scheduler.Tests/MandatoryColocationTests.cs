namespace Ocf.Tests;

/// <summary>What placing cannot settle starts nothing against a mandatory colocation in Ocf's clusters.</summary>
public sealed class MandatoryColocationTests
{
    [Fact]
    public void In_a_cycle_nothing_starts_without_what_it_needs() => Assert.Equal(
        "",
        new SmallCluster { Nodes = 1 }.Add("A", "target-role=Stopped").Add("B")
            .Together("A", "B", 10).Together("B", "A").Places());

    [Fact]
    public void In_a_cycle_nothing_starts_beside_what_it_must_avoid() => Assert.Equal(
        "A@n1",
        new SmallCluster { Nodes = 1 }.Add("A").Add("B")
            .Together("A", "B", 10).Together("B", "A", -1_000_000).Places());

    [Fact]
    public void A_member_behind_an_unmanaged_one_needs_what_its_group_needs() => Assert.Equal(
        "a@n1",
        new SmallCluster { Nodes = 1 }.Add("P", "target-role=Stopped")
            .Add(SmallCluster.GroupOf("G") with
            {
                Children = [SmallCluster.Primitive("a", "is-managed=false"), SmallCluster.Primitive("b")],
            })
            .Running("a", "n1").Running("b").Together("G", "P").Places());
}
