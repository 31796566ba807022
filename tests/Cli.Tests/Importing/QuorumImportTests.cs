using System.Text;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Each key of Corosync's section <c>quorum</c> is translated or reported.</summary>
public sealed class QuorumImportTests
{
    private const string Net = "device {;model: net;net {;host: third;";

    [Theory]
    [InlineData("1 2", "two_node: 1;expected_votes: 2", "two-node=true wait-for-all=true", "")]
    [InlineData("1 2 3", "two_node: 1;expected_votes: 5;allow_downscale: 1;colour: red", "",
        "two_node expected_votes allow_downscale colour")]
    [InlineData("1 2", "two_node: 1;auto_tie_breaker: 1;auto_tie_breaker_node: highest",
        "auto-tie-breaker=true auto-tie-breaker-node=highest", "two_node")]
    [InlineData("7 3", "auto_tie_breaker: 1", "auto-tie-breaker=true auto-tie-breaker-node=n3 n7", "")]
    [InlineData("1 2", "auto_tie_breaker: 1;auto_tie_breaker_node: 2 9 1",
        "auto-tie-breaker=true auto-tie-breaker-node=n2 n1", "auto_tie_breaker_node")]
    [InlineData("1 2", "auto_tie_breaker: yes;last_man_standing_window: 5", "",
        "auto_tie_breaker last_man_standing_window")]
    [InlineData("1 2 3", "last_man_standing: 1;last_man_standing_window: 20000;" + Net + "};}",
        "last-man-standing=true last-man-standing-window=20s", "model host")]
    [InlineData("1 2", Net + "algorithm: lms;tie_breaker: 2;tls: off;port: 5403;};votes: 1;timeout: 4000;}",
        "algorithm=lms host=third port=5416 tie-breaker=n2 timeout=4s", "host tls port")]
    public void A_key_is_translated_or_reported(string ids, string quorum, string settings, string reported) =>
        Assert.Equal((settings, reported), Import(ids, quorum));

    [Fact]
    public void A_shell_runs_the_words_that_Corosync_would_run() => Assert.Contains(
        """up=/bin/test 'a b' '$x' 'c d' 'it'\''s' '' interval=30s mode=sync timeout=5s""",
        Import("1 2", Net + """};heuristics {;mode: sync;exec_Up: /bin/test "a b" $x c\ d it's "";};}""").Settings);

    private static (string Settings, string Reported) Import(string ids, string quorum)
    {
        var nodes = ids.Split(' ').Select(id => $"node {{;name: n{id};nodeid: {id};ring0_addr: 10.0.0.{id};}};");
        var lines = $"nodelist {{;{string.Concat(nodes)}}};quorum {{;{quorum};}}".Split(';');
        var imported = ImportedCluster.Read(("cib", "<cib><configuration/></cib>"), ("conf", string.Join('\n', lines)));
        var read = ClusterFileReader.Read(Encoding.UTF8.GetBytes(ClusterFileWriter.Write(imported.Cluster, "key")), "");
        Assert.NotNull(read.Value);
        var settings = from each in SettingList.Of(read.Value.Cluster).All
                       let path = each.Path.Split('.')
                       where path is ["quorum", .., not "fingerprint"] && each.Value != "false"
                       select $"{path[^1]}={each.Value}";
        var reported = imported.Remarks.Select(each => lines[each.Line - 1].Split(':')[0]);
        return (string.Join(' ', settings), string.Join(' ', reported));
    }
}
