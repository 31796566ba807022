namespace Ocf.Tests;

/// <summary>
/// From a clone of the last commit to installed programs. On request, because both native programs are compiled and a
/// Debian root is downloaded. <c>OCF_PACKAGES</c> names a folder with packages to test instead.
/// </summary>
[Trait("run", "on-request")]
[Needs(Need.Git, Need.Compiler, Need.Lintian)]
public sealed class InstallationTests(Shell shell) : IClassFixture<Shell>
{
    [Fact(Explicit = true)]
    public void Lintian_finds_no_error() => Assert.DoesNotContain("E: ", Run("lintian packages/*-1_*.deb"));

    [Fact(Explicit = true), Needs(Need.Root, Need.Namespaces, Need.NetworkTools, Need.Cgroups, Need.Debootstrap)]
    public void Machines_without_dotnet_rehearse_upgrade_and_fail_over() => Assert.Contains(
        "ok: a frozen node is fenced, and the service fails over",
        Run("""
            "$TREE/tests/Native.Tests/bare-root.sh" "$TREE/artifacts/bare-root"
            mkdir machines
            "$TREE/tests/Native.Tests/installation.sh" "$TREE/artifacts/bare-root" packages machines
            """));

    [Fact(Explicit = true), Needs(Need.Root, Need.Namespaces, Need.NetworkTools, Need.Cgroups, Need.Debootstrap)]
    public void The_manual_leads_from_install_through_disaster_to_restore() => Assert.Contains(
        "ok: the restored cluster fails over",
        Run("""
            "$TREE/tests/Native.Tests/bare-root.sh" "$TREE/artifacts/bare-root"
            mkdir disaster
            "$TREE/tests/Native.Tests/disaster.sh" "$TREE/artifacts/bare-root" packages disaster
            """));

    [Fact(Explicit = true)]
    public void The_tool_and_the_tarballs_simulate_the_same_runs()
    {
        Run("""
            dotnet tool install Ocf.Tool --tool-path tool --source packages
            for each in packages/*.tar.gz; do tar -xf "$each" --strip-components=1; done
            """);
        const string hash = "ocf sim hash share/doc/ocf-testbed/scenarios/two-node-split-brain.yaml --seeds 1..3";
        var hashes = Run($"bin/{hash}");
        Assert.Equal(3, hashes.Split('\n').Length);
        Assert.Equal(hashes, Run($"tool/{hash}"));
    }

    private string Run(string commands) => shell.Run($"""
        if [ -n "$OCF_PACKAGES" ]; then ln -sfn "$OCF_PACKAGES" packages; fi
        if [ ! -e packages ]; then
            git clone --quiet "file://$TREE" clone
            clone/package
            clone/package --revision 2 node
            mv clone/artifacts/packages .
        fi
        {commands}
        """);
}
