using Ocf.Kernel;

namespace Ocf.Tests;

public sealed class InvariantTests
{
    [Fact]
    public void A_broken_assertion_prints_its_values_below_a_line_that_does_not_depend_on_them()
    {
        var (members, self, leader) = (NodeSet.Of(new NodeId(0)), new NodeId(2), (NodeId?)null);
        var bug = Assert.Throws<InvariantViolation>(() => Check(members, self, leader));
        Assert.Equal("Check: members.Contains(self)\n  with members = {0}, self = #2, leader = null", bug.Message);
    }

    private static void Check(NodeSet members, NodeId self, NodeId? leader) =>
        Invariant.That(members.Contains(self), members, self, leader);
}
