using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Generator.Tests;

/// <summary>What the generated overloads of earlier releases do. The API analyzer checks their signatures.</summary>
public sealed class OverloadTests
{
    [Fact]
    public void A_released_constructor_leaves_later_fields_absent()
    {
        var entry = new LogEntry(default, null, StateCommand.Nothing);
        Assert.Equal(2, entry.Level);
        Assert.Null(entry.Cluster);
        Assert.Empty(new OffNotice(ViewId.None, []).Detachments);
        Assert.Equal("", new Electorate(NodeSet.Empty, [], [], "rule", NodeSet.Empty, false, default, 1).Address);
    }

    [Fact]
    public void A_released_deconstruction_gives_the_fields_of_its_level()
    {
        var (at, _, _, level) = new LogEntry(new LogPoint(5, 7), null, StateCommand.Nothing, 3);
        Assert.Equal((new LogPoint(5, 7), 3), (at, level));
    }
}
