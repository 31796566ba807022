using Ocf.Resources;
using static Ocf.Resources.ResourceState;

namespace Ocf.Tests;

public sealed class HealthRoutesTests : ServedApi
{
    [Theory, InlineData("GET"), InlineData("HEAD"), InlineData("OPTIONS")]
    public async Task Only_a_settled_instance_passes(string method)
    {
        foreach (var state in Enum.GetValues<ResourceState>())
        {
            Set(Member("pg", state));
            var expected = state switch { Started => "200 503 200", Promoted => "200 200 503", _ => "503 503 503" };
            Assert.Equal(expected, await CodesAsync("pg", method));
        }
    }

    [Theory]
    [InlineData("res1", "200 404 404"), InlineData("res2", "503 404 404")]
    [InlineData("res", "404 404 404"), InlineData("", "404 404 404")]
    public async Task Another_node_fails_and_a_wrong_route_is_not_found(string id, string expected) =>
        Assert.Equal(expected, await CodesAsync(id));

    [Theory]
    [InlineData(Started, Starting, false, "503 503 503")]
    [InlineData(Failed, Promoted, false, "503 503 503")]
    [InlineData(Promoted, Started, false, "200 503 503")]
    [InlineData(Promoted, Promoted, false, "200 200 503")]
    [InlineData(Promoted, Stopped, true, "200 200 503")]
    public async Task A_group_needs_its_enabled_members(ResourceState a, ResourceState b, bool isOff, string expected)
    {
        Set(Member("a", a), Member("b", b) with { IsDisabled = isOff });
        Assert.Equal((expected, expected), (await CodesAsync("db"), await CodesAsync("db-clone")));
    }

    [Fact]
    public async Task A_unique_clone_needs_one_instance()
    {
        var unique = new CloneSummary("db-clone", true, true);
        Set(Member("db:0", Stopped) with { Group = "db:0", InClone = unique, IsDisabled = true },
            Member("db:1", Promoted) with { Group = "db:1", InClone = unique });
        Assert.Equal(("200 200 503", "503 503 503"), (await CodesAsync("db"), await CodesAsync("db:0")));
    }

    [Theory, InlineData(Promoted, "503 503 503"), InlineData(Started, "200 503 200")]
    public async Task A_primary_needs_quorum(ResourceState state, string expected)
    {
        Set(Member("pg", state));
        var status = Observer.Snapshot.Status;
        Observer.Snapshot = new(status with { Details = status.Details with { IsQuorate = false } }, Samples.Now);
        Assert.Equal((expected, 503), (await CodesAsync("db"), await CodeAsync("health")));
    }

    [Fact]
    public async Task Stale_data_never_passes()
    {
        Set(Member("pg", Promoted));
        Assert.Equal(200, await CodeAsync("health"));
        Observer.Snapshot = Observer.Snapshot with { Problem = "the node does not answer" };
        Assert.Equal(("503 503 503", 503), (await CodesAsync("db"), await CodeAsync("health")));
    }

    [Theory, InlineData("node2", "200 200 503", 200), InlineData("node2 node3", "503 503 503", 503)]
    public async Task A_view_that_the_others_may_have_left_never_passes(string deaf, string expected, int health)
    {
        Set(Member("pg", Promoted));
        Observer.Snapshot = Samples.Snapshot().UnheardBy(deaf.Split(' ')) with { Status = Observer.Snapshot.Status };
        Assert.Equal((expected, health), (await CodesAsync("db"), await CodeAsync("health")));
    }

    [Theory, InlineData(1, "503 503 503"), InlineData(2, "200 200 503")]
    public async Task A_replaced_instance_fails_after_its_node_has_rejoined(int primaries, string expected)
    {
        Set(Twice(Member("pg", Promoted)), Twice(Samples.Resource("web", "node1")));
        var inventory = Samples.Snapshot().Inventory;
        Assert.NotNull(inventory);
        inventory = inventory with { Clones = [new("db", 3, primaries)] };
        Observer.Snapshot = Observer.Snapshot with { Inventory = inventory };
        Assert.Equal((expected, 503), (await CodesAsync("db"), await CodeAsync("running/web")));

        static ResourceSummary Twice(ResourceSummary one) =>
            one with { Instances = [one.Instances[0], one.Instances[0] with { Node = "node2" }] };
    }

    [Fact, Needs(Need.Haproxy)]
    public async Task The_haproxy_example_follows_the_primary()
    {
        Set(Member("pg", Started));
        using var haproxy = new HaproxyExample("http.md", Client.BaseAddress?.Port);
        foreach (var (state, logged) in new[] { (Started, "DOWN"), (Promoted, "UP"), (Demoting, "DOWN") })
        {
            Set(Member("pg", state));
            await haproxy.LogsAsync($"alice is {logged}").WaitAsync(Limit);
        }
    }

    private static ResourceSummary Member(string id, ResourceState state) =>
        Samples.Resource(id, "node1", state) with { Group = "db", InClone = new("db-clone", false, true) };

    private void Set(params ResourceSummary[] resources) =>
        Observer.Snapshot = new(Observer.Snapshot.Status with { Resources = resources }, Samples.Now);

    private async Task<string> CodesAsync(string id, string method = "GET") => string.Join(' ', await Task.WhenAll(
        new[] { "running", "promoted", "unpromoted" }.Select(role => CodeAsync($"/{role}/{id}", method))));
}
