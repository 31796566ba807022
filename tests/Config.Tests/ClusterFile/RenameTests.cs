using Ocf.Scenarios;

namespace Ocf.Tests;

public sealed class RenameTests
{
    [Fact]
    public void All_that_names_the_resource_follows_and_a_node_of_that_name_stays()
    {
        Assert.Equal(FileWith("www"), new RenameResource("web", "www").Change(FileWith("web"), out var fault));
        Assert.Null(fault);
    }

    [Theory]
    [InlineData("wbe", "www", "Did you mean 'web'?")]
    [InlineData("web", "vip", "there is a resource 'vip' already")]
    [InlineData("web", "two words", "'two words'")]
    public void A_wrong_id_is_refused(string id, string next, string why)
    {
        Assert.Null(new RenameResource(id, next).Change(FileWith("web"), out var fault));
        Assert.Contains(why, fault?.Text);
    }

    private static string FileWith(string id) => $$"""
        nodes: [web, spare]
        fencing:
          - {id: san, agent: fence_scsi, resources: [{{id}}]}
        resources:
          - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
          # The shop.
          - {id: {{id}}, agent: "systemd:web"}
        tags:
          front: [vip, {{id}}]
        constraints:
          - {order: "vip then {{id}}"}
          - {colocation: "{{id}} with vip"}
          - {location: "{{id}} on web", score: 10}

        """;
}
