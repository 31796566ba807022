namespace Ocf.Tests;

/// <summary>
/// From packages to installed programs, on a Debian root that is downloaded. The packages are those in the folder
/// <c>OCF_PACKAGES</c>, or else they are built from this tree.
/// </summary>
[ReleaseOnly, Collection("packages")]
[Needs(Need.Compiler, Need.Lintian)]
public sealed class InstallationTests(Shell shell) : IClassFixture<Shell>
{
    [Fact]
    public void Lintian_finds_no_error() => Assert.DoesNotContain("E: ", Run("lintian packages/*-1_*.deb"));

    [Fact, Needs(Need.Root, Need.Namespaces, Need.NetworkTools, Need.Cgroups, Need.Debootstrap)]
    public void Machines_without_dotnet_rehearse_upgrade_and_fail_over() => Assert.Contains(
        "ok: a frozen node is fenced, and the service fails over",
        Run("""
            "$TREE/tests/Native.Tests/bare-root.sh" "$TREE/artifacts/bare-root"
            mkdir machines
            "$TREE/tests/Native.Tests/installation.sh" "$TREE/artifacts/bare-root" packages machines
            """));

    [Fact, Needs(Need.Root, Need.Namespaces, Need.NetworkTools, Need.Cgroups, Need.Debootstrap)]
    public void The_manual_leads_from_install_through_disaster_to_restore() => Assert.Contains(
        "ok: the restored cluster fails over",
        Run("""
            "$TREE/tests/Native.Tests/bare-root.sh" "$TREE/artifacts/bare-root"
            mkdir disaster
            "$TREE/tests/Native.Tests/disaster.sh" "$TREE/artifacts/bare-root" packages disaster
            """));

    [Fact]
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
        if [ ! -e packages ]; then
            if [ -n "$OCF_PACKAGES" ]; then cp -R "$OCF_PACKAGES" new; else "$TREE/package" --output new; fi
            "$TREE/package" --output new --revision 2 node
            mv new packages
        fi
        {commands}
        """);
}
