namespace Ocf.Tests;

/// <summary>Programs that are compiled and linked against Debian's libdlm, and run with ours.</summary>
[Slow, Needs(Need.Dlm)]
[ReleaseOnly]
public sealed class DlmTests
{
    private const string Ours = "LD_LIBRARY_PATH=$PREFIX/lib/ocf/dlm";
    private const int LostExitCode = 69;

    [Theory, InlineData("libdlm.so.3", 26), InlineData("libdlm_lt.so.3", 21)]
    public void The_exports_are_those_of_Debian(string library, int count)
    {
        var ours = Exports($"{Installed.Prefix}/lib/ocf/dlm/{library}");
        Assert.Equal(Exports($"$(gcc -print-file-name={library})"), ours);
        Assert.Equal(count, ours.Length);

        static string[] Exports(string path) => Installed.Run($"nm -D --defined-only -j {path}").Split('\n');
    }

    [Fact]
    public void Calls_and_flags_are_obeyed_or_refused()
    {
        using var cluster = new Cluster(1);
        cluster[1].Run(Program("dlm_calls.c"));
        cluster[1].Run(Program("dlm_calls.c", "-DLIGHT -ldlm_lt"));
        Assert.Contains("not '1s'", cluster[1].Run($"OCF_DLM_GRACE_MS=1s {Program("dlm_calls.c")}", 1));
    }

    [Fact]
    public void Locks_exclude_and_no_value_is_silently_stale_while_nodes_are_killed()
    {
        using var cluster = new Cluster(fencing: true);
        var counters = StartCounters(cluster);
        foreach (var victim in (int[])[1, 2, 3])
        {
            var survivors = counters.Where(each => each.Key != victim).Select(each => each.Value).ToList();
            var (before, holds) = (CountInvalid(survivors), victim == 2);
            if (holds) Hold(counters[victim]);
            if (victim == 3) cluster[victim].PowerOff();
            else cluster.KillNode(victim);
            Assert.InRange(CountInvalid(survivors), holds ? before + 1 : before, int.MaxValue);
            // A machine that returns before its fencing is confirmed is switched off again.
            cluster.Await(victim % 3 + 1, $"fenced(n{victim})");
            cluster[victim].AwaitOff();
            Assert.DoesNotContain("FAILED", counters[victim].Output);
            cluster.StartNode(victim);
            cluster.AwaitQuorum();
            counters[victim] = StartCounter(cluster[victim]);
            CountInvalid(counters.Values);
        }

        Assert.Equal(CountInvalid(counters.Values), CountInvalid(counters.Values));
    }

    [Theory]
    [InlineData("kill", "Transport endpoint is not connected")]
    [InlineData("leave", "No locks available")]
    [InlineData("cut", "No locks available")]
    public void Without_fencing_a_client_gets_errors_and_one_that_ignores_them_is_ended(string fault, string error)
    {
        using var cluster = new Cluster();
        var counters = StartCounters(cluster);
        var careful = cluster[3].Start($"OCF_DLM_GRACE_MS=300000 {Program("dlm_loss.c")} careful");
        careful.AwaitLine("waiting");
        Hold(counters[3]);
        if (fault == "kill") cluster.KillNode(3);
        else if (fault == "leave") cluster.StopNode(3);
        else cluster.Cut(3);

        careful.AwaitLine(error);
        careful.Finish();
        Assert.Contains("has kept a lost lock for 100 ms", counters[3].Finish(LostExitCode));
        if (fault == "kill") cluster.StartNode(3);
        Assert.NotEqual(0, CountInvalid([counters[1], counters[2]]));
    }

    [Fact]
    public void The_oracle_finds_two_holders_after_a_restart_if_the_grace_has_no_end()
    {
        using var cluster = new Cluster(1);
        Hold(StartCounter(cluster[1], "OCF_DLM_GRACE_MS=-1"));
        cluster.KillNode(1);
        cluster.StartNode(1);
        cluster.AwaitQuorum();
        Assert.Contains("lock_oracle", StartCounter(cluster[1]).AwaitLine("FAILED"));
    }

    [Fact]
    public void A_resource_keeps_its_locks_while_the_leave_waits_for_other_holders()
    {
        using var cluster = new Cluster(1);
        var careful = $"OCF_DLM_GRACE_MS=-1 {Program("dlm_loss.c")} careful";
        var (resource, frozen) = (StartCounter(cluster[1], "OCF_RESOURCE_INSTANCE=db"), cluster[1].Start(careful));
        var witness = cluster[1].Start(careful + "2");
        CountInvalid([resource]);
        witness.AwaitLine("waiting");
        frozen.AwaitLine("waiting");
        frozen.Signal("STOP");
        cluster.Node(1).Signal("TERM");
        witness.AwaitLine("No locks available");
        Assert.Equal(0, CountInvalid([resource]));
    }

    private static string Program(string source, string flags = "-ldlm") =>
        $"{Ours} {Installed.Compile(source, flags)}";

    private static TestProcess StartCounter(Machine machine, string environment = "") =>
        machine.Start($"{environment} {Program("dlm_counter.c")} {(machine.Number == 1 ? "thread" : "fd")}");

    private static Dictionary<int, TestProcess> StartCounters(Cluster cluster)
    {
        var counters = cluster.All.ToDictionary(machine => machine.Number, machine => StartCounter(machine));
        Assert.Equal(0, CountInvalid(counters.Values));
        return counters;
    }

    private static void Hold(TestProcess counter)
    {
        counter.WriteLine("hold");
        counter.AwaitLine("holding");
    }

    /// <summary>Waits until each has made progress, and returns how often they have seen VALNOTVALID.</summary>
    private static int CountInvalid(IReadOnlyCollection<TestProcess> counters)
    {
        foreach (var each in counters) each.WriteLine("count");
        return counters.Sum(each => int.Parse(each.AwaitLine("invalid ").Split(' ')[1]));
    }
}
