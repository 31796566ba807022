namespace Ocf.Tests;

/// <summary>What a developer does first, with the packages and in an empty folder.</summary>
[Needs(Need.Grpc, Need.Wheel, Need.Mypy)]
[ReleaseOnly]
public sealed class ApplicationTests
{
    [Fact]
    public void The_examples_of_the_manual_run()
    {
        using var site = new GatewaySite(right: "use");
        site.Issue("viewer", "read");
        site.Start();
        site.Server.Run($"cp '{Installed.Packages}'/*.whl .");
        foreach (var block in GatewaySite.Blocks("bash", "python")) site.Server.Run($"export PIP_NO_INDEX=1\n{block}");
        site.Server.WriteFile("first.py", string.Concat(GatewaySite.Blocks("python", "python")));
        site.Server.Run("mypy --strict --python-executable venv/bin/python first.py");
        Assert.Matches(
            "(?s)^writing.*batch 2.*changed to 200.*was faster.*paging: /var is full.*in attempt 1.*leading with",
            site.Cluster[2].Run("nice -n -10 venv/bin/python first.py"));
        Assert.Contains(
            "ForbiddenError", site.Cluster[2].Run("sed s/billing/viewer/g first.py | venv/bin/python", exitCode: 1));

        site.Server.WriteFile("stubs.py", string.Concat(GatewaySite.Blocks("python")));
        var holder = site.Cluster[2].Start("nice -n -10 python3 stubs.py");
        holder.AwaitLine("the limit is 100");
        holder.AwaitLine("holding the lock with");
        site.Server.Await("ocf lock explain invoices", "billing");
        site.Server.Run($"rm {GatewaySite.Clients}/use/billing.crt");
        holder.AwaitLine("not holding the lock");
        site.Server.Run("ocf lock run invoices -- true");
    }

    [Fact]
    public void A_plain_read_is_current_and_clients_outlast_the_quorum_of_their_node()
    {
        using var cluster = new Cluster();
        foreach (var number in new[] { 1, 2 })
            cluster[number].Start($"ocf-grpc --listen n{number}.grpc").AwaitLine("listening");
        cluster[2].Run(GatewaySite.Blocks("bash").Single(block => block.StartsWith("protoc")));
        var client = cluster[2].Start($"python3 '{Installed.Beside("reads.py")}'");
        Assert.Equal("stale 0", client.AwaitLine("stale"));
        var holder = cluster[2].Start(
            $"PYTHONPATH=$(echo '{Installed.Packages}'/*.whl) python3 '{Installed.Beside("failover.py")}'");
        holder.AwaitLine("leading on n2");
        // The read begins while the node still believes in its quorum.
        cluster.Cut(2);
        client.WriteLine("");
        client.AwaitLine("known 399");
        holder.AwaitLine("leading on n1");
    }
}
