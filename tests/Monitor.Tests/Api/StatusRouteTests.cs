using Ocf.Client;

namespace Ocf.Tests;

public sealed class StatusRouteTests : ServedApi
{
    [Fact]
    public async Task It_is_the_current_output_of_the_command_or_nothing()
    {
        foreach (var resources in new[] { 3, 1000 })
        {
            Observer.Snapshot = Samples.Snapshot(3, resources);
            using var expected = new MemoryStream();
            var status = Observer.Snapshot.Status with { Survival = Observer.Snapshot.Survival };
            StatusJson.Write(status, Samples.Now, expected);
            Assert.Equal(200, await CodeAsync("status", "HEAD"));
            Assert.Equal(expected.ToArray(), await Client.GetByteArrayAsync("status"));
        }

        Observer.Snapshot = Observer.Snapshot with { Problem = "the node does not answer" };
        Assert.Equal(503, await CodeAsync("status"));
    }
}
