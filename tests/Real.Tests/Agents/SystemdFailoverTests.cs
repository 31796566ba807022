namespace Ocf.Tests;

/// <summary>Units fail over between two nodes that run from the packaged unit, each under a real systemd.</summary>
[Slow]
[Needs(Need.Root, Need.Namespaces, Need.NetworkTools, Need.Cgroups, Need.Systemd)]
public sealed class SystemdFailoverTests
{
    [Fact]
    public Task Each_kind_of_unit_moves_after_a_failed_start_and_stays_after_a_failed_stop() => RunAsync("kinds");

    [Fact]
    public Task A_unit_that_keeps_dying_or_cannot_run_moves_and_leaves_no_process() => RunAsync("dying");

    [Fact]
    public Task The_parts_and_the_socket_of_a_unit_end_with_it() => RunAsync("parts");

    [Fact, ReleaseOnly]
    public Task A_unit_that_does_not_stop_starts_elsewhere_only_after_fencing() => RunAsync("fencing");

    [Fact, ReleaseOnly]
    public Task A_new_unit_gets_its_own_limit_and_an_existing_one_a_notice() => RunAsync("timeouts");

    [Fact, ReleaseOnly]
    public Task The_daemon_starts_again_however_long_its_disk_is_full() => RunAsync("full_disk");

    /// <summary>The script names the report that each of its steps replays.</summary>
    [Fact, ReleaseOnly]
    public Task Faults_that_were_reported_of_other_cluster_managers_do_not_occur() => RunAsync("reports");

    private static async Task RunAsync(string trial)
    {
        using var script = new OcfProgram(
            Beside.Me("systemd-cluster.sh"), new DirectoryInfo("/"), [OcfProgram.Tested, trial]);
        await script.EndAsync(900);
        Assert.True(script.Output.TrimEnd().EndsWith("passed"), $"{script}");
    }
}
