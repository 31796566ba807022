namespace Ocf.Tests;

/// <summary>
/// Debian's kernel, <c>dlm_controld</c>, LVM and agents on emulated machines. <c>gfs2.py</c> has the checks.
/// </summary>
[Slow, Needs(Need.Root, Need.Namespaces, Need.Qemu, Need.Gfs2, Need.ResourceAgents, Need.Python, Need.Compiler)]
[ReleaseOnly]
public sealed class Gfs2Tests(ITestOutputHelper output)
{
    [Fact]
    public void The_others_wait_for_the_fencing_of_a_lost_node_and_no_synced_write_is_lost() =>
        Run(string.Join(' ', Enumerable.Repeat("power_off cut", 5)), fencings: 10);

    [Fact]
    public void A_member_with_stale_locks_is_fenced_and_a_node_that_leaves_is_not() =>
        Run("cut_and_heal kill_dlm_controld restart_ocf leave", fencings: 3);

    [Fact]
    public void One_node_of_a_pair_survives_a_split_even_if_that_ends_before_the_fencing() =>
        Run("cut cut_and_heal", fencings: 2, nodes: 2);

    private void Run(string faults, int fencings, int nodes = 3)
    {
        var (folder, writer) = (Installed.NewFolder(), Installed.Compile("writer.c", ""));
        // Without a script machine.sh only fetches the kernel, which cannot be done from the namespace.
        var command = $"""
            '{Installed.Tree}/tests/Real.Tests/Fencing/machine.sh' {folder}
            exec unshare --net --pid --fork --kill-child --mount-proc timeout 1h python3 -B \
                '{Installed.Beside("gfs2.py")}' {Installed.Prefix} {folder} {writer} {nodes} {faults}
            """;
        var run = new TestProcess("host", [], command) { Limit = TimeSpan.FromHours(2) };
        run.AwaitExit();
        output.WriteLine(run.Output);
        Assert.Contains("fsck.gfs2 is clean", run.Finish());
        Assert.EndsWith($"synced writes are there, after {fencings} fencings", run.Output);
    }
}
