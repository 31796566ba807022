using Ocf.PostgreSql;
using Ocf.Resources;

namespace Ocf.Tests;

public sealed class UpstreamServerTests
{
    [Theory]
    [InlineData(0x600010, "000000020000000000000006")]
    [InlineData(0x700000, "000000030000000000000007")]
    [InlineData(0x700200, "000000040000000000000007")]
    [InlineData(0x800000, "000000040000000000000008")]
    public void A_segment_with_a_fork_is_sent_from_the_next_timeline(ulong position, string name)
    {
        var history = new TimelineHistory([new(1, 0x100), new(2, 0x700100), new(3, 0x700300), new(4, 0x900000)]);
        Assert.Equal(name, UpstreamServer.GetSegmentNameToSend(history, position, segmentSize: 1 << 20));
    }
}
