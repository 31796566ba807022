using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>
/// Ocf makes each <see cref="LiveClaim"/> of the true cluster and not of the near one, and the real programs agree with
/// both. They get the files that Ocf has read. The lab would give them an export, in which the import has had its say.
/// </summary>
[Slow, ReleaseOnly]
[Needs(
    Need.Namespaces, Need.NetworkTools, Need.LoopDevices, Need.ResourceAgents, Need.FenceAgents, Need.PacemakerDaemons,
    Need.Corosync, Need.Sbd)]
public sealed class LiveClaimTests(ITestOutputHelper output)
{
    public static TheoryData<int> Places => [.. Enumerable.Range(0, LiveClaim.All.Count)];

    [Theory, MemberData(nameof(Places))]
    public Task A_claim_is_true_of_a_live_cluster(int place) => Task.WhenAll(
        Task.Run(() => CheckAsync(LiveClaim.All[place], true)),
        Task.Run(() => CheckAsync(LiveClaim.All[place], false)));

    private async Task CheckAsync(LiveClaim claim, bool isTrue)
    {
        var text = PacemakerClaimTests.Variant(claim.Cluster, isTrue);
        using var tools = new PacemakerTools(ProgramRun.CibOf(text));
        var settings = PacemakerClaimTests.Variant(claim.Corosync, isTrue);
        var corosync = tools.Save("corosync.conf", Corosync(text, settings));
        foreach (var says in claim.Says) await PacemakerClaimTests.AssertSaidAsync(says, isTrue, text, corosync);
        tools.Save("events.sh", claim.Events);
        var script = Path.Combine(ProgramRun.Root, "tests/Testbed.Tests/Rehearsals/Findings/live-cluster.sh");
        var printed = tools.Run($"sh '{script}' {string.Join(' ', NodesOf(text))}");
        output.WriteLine($"'{claim.Says[0]}' should be {isTrue}:\n{printed}");
        Assert.Matches(new Regex(isTrue ? claim.Shows : claim.NearShows, RegexOptions.Singleline), printed);
        Assert.DoesNotMatch(new Regex(isTrue ? claim.NearShows : claim.Shows, RegexOptions.Singleline), printed);
    }

    private static IEnumerable<string> NodesOf(string text) =>
        Regex.Matches(text, @"(?m)^node \d: (\w+)").Select(each => each.Groups[1].Value);

    /// <param name="settings">See <see cref="LiveClaim.Corosync"/>.</param>
    internal static string Corosync(string text, string settings)
    {
        var list = NodesOf(text).Select((name, i) =>
            Section("node", name, $"name={name}", $"nodeid={i + 1}", $"ring0_addr=10.0.0.{i + 1}"));
        return Section("totem", "totem", "version=2", "cluster_name=shop")
            + Section("quorum", "quorum", "provider=corosync_votequorum") + $"nodelist {{\n{string.Concat(list)}}}\n";

        string Section(string kind, string name, params string[] usual)
        {
            var own = Regex.Matches(settings, $@"\b{name}\.(\S+)").Select(each => each.Groups[1].Value);
            var lines = own.UnionBy(usual, each => each.Split('=')[0]).Select(each => each.Replace("=", ": "));
            return $"{kind} {{\n{string.Join('\n', lines)}\n}}\n";
        }
    }
}
