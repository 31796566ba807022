namespace Ocf.Tests;

/// <summary>What <c>ocf import --keep-pacemaker</c> cannot keep, it reports.</summary>
[Slow, Needs(Need.Compiler, Need.Dpkg)]
[ReleaseOnly]
public sealed class NodeIdTests
{
    [Theory]
    [InlineData("s/nodeid: 7/nodeid: 64/", 0, "number: 63")]
    [InlineData("s/nodeid: 7/nodeid: 65/", 0, "n1 gets the nodeid 1 for 65")]
    [InlineData("s/name: n1/name: with/", 78, "cannot call a node 'with'")]
    public void An_id_or_name_is_kept_or_reported(string edit, int exitCode, string expected) => Assert.Contains(
        expected,
        Installed.Run(
            $"sed '{edit}' {Installed.Beside("corosync.conf")} | "
            + $"{Installed.Prefix}/bin/ocf import --keep-pacemaker {Installed.Beside("cib.xml")} -",
            exitCode));
}
