using Ocf.Cli;
using Ocf.Configuration;

namespace Ocf.Tests;

public sealed class ClusterReportTests
{
    [Fact]
    public void The_timeline_merges_all_formats_and_keeps_the_order_of_each_node()
    {
        string[] a =
            ["2027-01-01T10:00:01.250000+0000 1", " at 2", "2027-01-01T10:00:04.000Z 5", "2026-01-01T00:00:00Z 6"];
        string[] b = ["""{"time":"2027-01-01T10:00:01.3+00:00"} 3""", "2027-01-01T11:00:02+01:00 4"];
        var lines = LogTimeline.Merge([("bob", string.Join('\n', b)), ("alice", string.Join('\n', a))]).Split('\n');
        Assert.Equal("123456", string.Concat(lines[..^1].Select(each => each[^1])));
        Assert.Equal($"bob   | {b[0]}", lines[2]);
    }

    [Fact]
    public void A_node_gets_no_more_than_its_share_and_what_is_left_out_is_named()
    {
        var local = new SupportReport((_, _) => Task.FromResult(0), CancellationToken.None);
        var report = new ClusterReport(local, TextWriter.Null);
        report.Add("a", [new("big", new string('x', 40)), new("node.log", "first\nsecond\nthird\n"), new("s", "")], 40);
        var files = report.GetFiles().ToDictionary(each => each.Name, each => each.Text);
        Assert.Equal(["summary.txt", "timeline.log", "a/node.log", "a/s"], files.Keys);
        Assert.Equal("a | third\n", files["timeline.log"]);
        Assert.Matches("missing: the start of a/node.log.*\nmissing: a/big", files["summary.txt"]);
    }

    [Theory]
    [InlineData("../outside", 0)]
    [InlineData("node.log", ReportArchive.MaxBytes)]
    public void An_archive_that_leaves_its_folder_or_is_too_large_is_refused(string name, int length)
    {
        using var archive = new MemoryStream();
        ReportArchive.Write(archive, "report", [new(name, new string('x', length))]);
        archive.Position = 0;
        Assert.Throws<InvalidDataException>(() => ReportArchive.Read(archive));
    }

    [Theory, Slow]
    [InlineData("true", "its answer is unusable")]
    [InlineData("false", "false has failed")]
    [InlineData("printf %s-", "its answer is unusable")]
    [InlineData("printf bm8gZ3ppcCBhdCBhbGw=%.0s", "its answer is unusable")]
    [InlineData("no-such-ssh", "it is not in PATH")]
    public async Task A_login_that_gives_no_report_is_a_gap(string login, string why)
    {
        using var remote = new RemoteReports(login, []);
        var fault = await Assert.ThrowsAsync<IOException>(
            () => remote.FetchAsync(new NodeConfiguration("a"), _ => { }, TestContext.Current.CancellationToken));
        Assert.Contains(why, fault.Message);
    }
}
