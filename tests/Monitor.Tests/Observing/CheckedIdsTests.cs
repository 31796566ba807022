using Microsoft.Extensions.Time.Testing;
using Ocf.Monitor;

namespace Ocf.Tests;

public sealed class CheckedIdsTests
{
    [Fact]
    public void A_flood_of_ids_is_forgotten_after_a_minute()
    {
        var time = new FakeTimeProvider();
        var ids = new RecentHealthCheckIds(time);
        for (var i = 0; i <= RecentHealthCheckIds.Capacity; i++) ids.Add($"r{i}");
        time.Advance(TimeSpan.FromSeconds(59));
        ids.Add("r1");
        Assert.Null(ids.GetRecent());
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal("r1", Assert.Single(ids.GetRecent()!));
    }
}
