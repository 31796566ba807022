namespace Ocf.Tests;

/// <summary>What can be checked of <c>./package</c> without installing anything.</summary>
public sealed class PackageTests : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData("nodes", "unknown package or option 'nodes'")]
    [InlineData("node --output", "--output needs a directory")]
    [InlineData("--revision 1-2", "--revision needs a number from 1 on, not '1-2'")]
    public void Wrong_arguments_are_refused(string arguments, string error) =>
        Assert.StartsWith($"package: {error}\nusage:", _shell.Run($"\"$TREE/package\" {arguments}", exitCode: 64));

    [Fact, Needs(Need.Compiler, Need.Lintian)]
    public void The_packages_of_the_node_are_complete()
    {
        _shell.Run("""
            "$TREE/package" --output . node
            lintian --fail-on error,warning ocf_*.deb
            dpkg-deb --raw-extract ocf_*.deb deb
            mkdir -p tar/usr/local
            tar -xf ocf-*.tar.gz -C tar/usr/local --strip-components=1
            """);
        AssertComplete("deb", "usr");
        AssertComplete("tar", "usr/local");
        AssertMonitorServes();
    }

    /// <summary>Only here is the monitor native. It has TLS and a node, so that little of it is left untried.</summary>
    private void AssertMonitorServes()
    {
        _shell.Run("grep -q Kestrel deb/usr/libexec/ocf/ocf", exitCode: 1);
        var served = _shell.Run("\"$TREE/tests/Native.Tests/monitor.sh\" deb/usr/bin/ocf");
        string[] parts = ["only has quorum", "ocf-status-1", "# TYPE ocf_", "data-node=\"only\"", "data: {\"sequence"];
        Assert.All(parts, part => Assert.Contains(part, served));
    }

    private void AssertComplete(string root, string prefix)
    {
        var unit = _shell.Run($"find {root} -path '*/lib/systemd/system/ocf.service' | xargs cat");
        Assert.Contains($"\nExecStart=/{prefix}/bin/ocf node run ", unit);
        var arbiter = _shell.Run($"find {root} -path '*/lib/systemd/system/ocf-arbiter.service' | xargs cat");
        Assert.Contains($"\nExecStart=/{prefix}/bin/ocf arbiter run\n", arbiter);
        var (ocf, share) = ($"{root}/{prefix}/bin/ocf", $"{root}/{prefix}/share");
        Assert.Contains("the package or the tarball ocf-testbed", _shell.Run($"{ocf} demo", exitCode: 69));
        Assert.Equal(_shell.Run($"{ocf} completion"), _shell.Run($"cat {share}/bash-completion/completions/ocf"));
        var monitor = _shell.Run($"find {root} -path '*/lib/systemd/system/ocf-monitor.service' | xargs cat");
        Assert.Contains($"\nExecStart=/{prefix}/bin/ocf monitor ", monitor);
        _shell.Run($"test -s {share}/snmp/mibs/OCF-MIB.txt; test -s {share}/ocf/prometheus/ocf-rules.yaml");
        Assert.Contains("prometheus-net", _shell.Run($"zcat -f {share}/doc/ocf/THIRD-PARTY-NOTICES*"));
        Assert.Contains("sharpyaml", _shell.Run($"zcat -f {share}/doc/ocf/THIRD-PARTY-NOTICES*"));

        var commands = _shell.Run($"{ocf} --help | sed -n '/^Commands:/,$ s/^  \\([a-z][a-z-]*\\).*/\\1/p'");
        Assert.Equal(
            commands.Split('\n').Select(command => $"ocf-{command}.1.gz").Append("ocf.1.gz").Order(),
            _shell.Run($"ls {share}/man/man1").Split('\n').Order());
        var pages = _shell.Run($"MANWIDTH=200 man --manpath {share}/man ocf-node ocf-rehearse");
        Assert.Matches(@"ocf node run .*\[OPTIONS\]", pages);
        Assert.Matches(@"--stop-timeout SECONDS\s+.*\(default: \d+\)", pages);
        Assert.Contains("ocf rehearse FILE... [OPTIONS]", pages);
    }
}
