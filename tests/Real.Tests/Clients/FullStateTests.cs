using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Tests;

/// <summary>An application has filled the replicated state of a real node.</summary>
[Slow]
public sealed class FullStateTests : ChangingCluster
{
    [Fact]
    public async Task The_status_warns_and_the_cluster_is_administered_as_before()
    {
        await StartAsync("a", Text("a", "web"));
        var cluster = new Cluster(Socket);
        for (var (length, i) = (StateLimits.Value, 0); length > 0; i++)
        {
            var fault = await Xunit.Record.ExceptionAsync(
                () => cluster.State.SetAsync($"f{i}", new string('x', length)));
            if (fault is null) continue;
            Assert.IsType<RequestRefusedException>(fault);
            length /= 2;
        }

        Assert.Matches("^CLUSTER WARN: .*replicated state 100% full", await RunAsync("status", "-o", "oneline"));
        Assert.Contains("a finds the replicated state 100% full", await RunAsync("status"));
        Assert.Matches("\"percent.used\": ?100", await RunAsync("status", "-o", "json"));
        await File.WriteAllTextAsync(Folder.At("next"), Text("a", "web mail"));
        Assert.EndsWith("is in force\n", await RunAsync("config", "apply", Folder.At("next")));
        await UntilStartedAsync("mail");
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        await using var lead = await cluster.LeadAsync("e", TimeSpan.FromMinutes(1), "me", limit.Token);

        for (var i = 0; i < 128; i++) await cluster.State.RemoveAsync($"f{i}");
        Assert.DoesNotContain("replicated state", await RunAsync("status", "-o", "oneline"));
    }
}
