namespace Ocf.Tests;

public sealed class ClusterConfigurationTests
{
    [Fact]
    public void Resources_are_found_among_the_groups_that_a_copy_was_given()
    {
        var larger = TestResources.Cluster(2, 1, 2);
        var smaller = TestResources.Cluster(2, 1);
        Assert.Equal(2, (smaller with { Groups = larger.Groups }).FindResource("r2"));
        Assert.Equal(-1, (larger with { Groups = smaller.Groups }).FindResource("r2"));
        Assert.Equal(-1, smaller.FindResource("r2"));
    }
}
