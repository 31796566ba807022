namespace Ocf.Tests;

[Slow, Needs(Need.Mpich, Need.Procps, Need.ResourceAgents)]
[ReleaseOnly]
public sealed class MpiJobTests(MpiCluster cluster) : IClassFixture<MpiCluster>
{
    private const string AsUser = "setpriv --reuid 4711 --regid users --clear-groups";
    private const string Mpiexec = "mpiexec.mpich";

    private static string Exchange => Installed.Compile("exchange.c", "$(pkg-config --cflags mpich) -lmpich");

    [Fact]
    public void Results_equal_those_under_mpiexec()
    {
        var n1 = cluster.Ready();
        var expected = Sorted(n1.Run($"echo 7 | {Mpiexec} -n 4 {Exchange}"));
        Assert.Equal(4, expected.Length);
        Assert.Equal(expected, Sorted(n1.Run($"echo 7 | ocf mpi run -n 4 {Exchange}")));
        cluster.AwaitNoJob();
    }

    [Fact]
    public void Results_stay_the_same_while_a_resource_fails_over()
    {
        var n1 = cluster.Ready();
        cluster.Nodes.Await(1, "active_on(n3, service) == 1");
        var job = n1.Start($"ocf mpi run --hosts n1,n2 {Exchange}");
        job.WriteLine("1");
        job.AwaitLine("seed 1");
        cluster.Nodes[3].PowerOff();
        job.WriteLine("2");
        cluster.Nodes.Await(1, "active_on(n2, service) == 1");
        job.WriteLine("3");
        cluster.Nodes.StartNode(3);
        cluster.Nodes.AwaitQuorum();
        Assert.Equal(Sorted(n1.Run($"seq 3 | {Mpiexec} -n 2 {Exchange}")), Sorted(job.Finish()));
    }

    [Fact]
    public void An_abort_ends_the_job_with_its_code()
    {
        var output = cluster.Ready().Run($"echo -42 | ocf mpi run -n 2 {Exchange}", 42);
        Assert.Contains("called MPI_Abort", output);
        Assert.Contains("rank 0 on n1 aborted with code 42", output);
        cluster.AwaitNoJob();
    }

    [Fact]
    public void No_rank_waits_for_one_that_exited_before_MPI_Init() => Assert.Contains(
        "rank 1 on n2 exited with code 0 before MPI_Finalize",
        cluster.Ready().Run($"ocf mpi run -n 2 sh -c '[ $PMI_RANK = 1 ] || exec {Exchange}'", 1));

    // If a killed rank has peers, mpiexec races with its own proxy to end them, and often exits with 255.
    [Theory]
    [InlineData("exit $((PMI_RANK + 1))", 2, 3)]
    [InlineData("kill -9 $$", 1, 9)]
    public void Exit_codes_equal_those_of_mpiexec(string script, int ranks, int code)
    {
        var n1 = cluster.Ready();
        // The input stays open, because mpiexec can die of SIGPIPE when it forwards its end.
        Assert.Equal(code, n1.Start($"{Mpiexec} -n {ranks} sh -c '{script}'").AwaitExit());
        Assert.Equal(code, n1.Start($"ocf mpi run -n {ranks} sh -c '{script}'").AwaitExit());
    }

    [Fact]
    public void A_job_whose_ranks_are_all_killed_exits_with_the_signal() =>
        Assert.Equal(9, cluster.Ready().Start("ocf mpi run -n 2 sh -c 'kill -9 $$'").AwaitExit());

    [Fact]
    public void Streams_and_arguments_arrive_unchanged()
    {
        var n1 = cluster.Ready();
        n1.Run("head -c 1M /dev/urandom > in; ocf mpi run --hosts n2,n3 tee /dev/stderr < in > out 2> errors");
        n1.Run("cmp in out; cmp in errors");
        Assert.Equal("-n,,--help,@in,--,a b,", n1.Run("ocf mpi run -n 1 printf %s, -n '' --help @in -- 'a b' <&-"));
    }

    [Fact]
    public void A_slow_reader_blocks_the_ranks_and_a_closed_pipe_ends_them()
    {
        var n1 = cluster.Ready();
        var job = n1.Start("set -o pipefail; exec 5<&0; ocf mpi run -n 1 yes < /dev/null | read -u 5");
        n1.Await("ps -C yes -o state=", "S");
        n1.Run("ocf mpi run -n 1 true");
        var written = n1.Run("sed -n 's/wchar: //p' /proc/$(pgrep -x yes)/io");
        Assert.InRange(long.Parse(written), 0, 4 << 20);
        job.WriteLine("");
        Assert.Contains("output cannot be written", job.Finish(73));
        cluster.AwaitNoJob();
    }

    [Fact]
    public void A_rank_inherits_nothing_and_leaves_nothing()
    {
        var n1 = cluster.Ready();
        var lines = n1.Run("""
            PRIVATE=1 A='$x "y" #' ocf mpi run -n 1 --env A --wdir /usr sh -c \
                'id; nice; ls -m /proc/$$/fd; env; cat /proc/self/status; setsid --fork sleep 9999'
            """).Split('\n');
        Assert.Equal([n1.Run("id nobody"), n1.Run("nice -n 10 nice"), "0, 1, 2, 3"], lines[..3]);
        string[] expected = ["A=$x \"y\" #", "PWD=/usr", "NoNewPrivs:\t1", "CapPrm:\t0000000000000000"];
        Assert.Empty(expected.Except(lines));
        Assert.DoesNotContain("PRIVATE=1", lines);
        cluster.AwaitNoJob();
    }

    [Theory]
    [InlineData(@"mcmd=spawn\ntotspawns=1\nspawnssofar=1\nendcmd", 0, "cmd=spawn_result rc=-1")]
    [InlineData("cmd=publish_name service=a port=b", 0, "cmd=publish_result rc=-1")]
    [InlineData("cmd=dance", 69, "sent 'cmd=dance', which is no command")]
    [InlineData("%3000s", 69, "line of over 2048 bytes")]
    public void An_unsupported_PMI_command_gets_an_error(string request, int code, string answer) => Assert.Contains(
        answer, cluster.Ready().Run($"""ocf mpi run -n 1 sh -c 'printf "{request}\n" >&3; head -n 1 <&3'""", code));

    [Theory]
    [InlineData("run -n 1 /missing", 127, "rank 0 on n1: /missing: not found")]
    [InlineData(@"run -n 1 '$(id)\c'", 127, @"rank 0 on n1: $(id)\c: not found in /usr/local/bin:")]
    [InlineData("run -n 1 /etc/passwd", 126, "rank 0 on n1: nobody cannot execute /etc/passwd")]
    [InlineData("run -n 2 -hosts n1,n2 hostname", 64, "no option '-hosts'; use '--hosts")]
    [InlineData("run -host n1 hostname", 64, "no option '-host'; use '--hosts")]
    [InlineData("run -n 1 --wdir /missing true", 126, "rank 0 on n1: nobody cannot enter /missing")]
    [InlineData("run --hosts n4 true", 105, "none of the members: n1, n2, n3")]
    [InlineData("run -ppn 2 true", 64, "no option '-ppn'")]
    [InlineData("run --env PMI_RANK=1 true", 64, "the launcher sets PMI_RANK")]
    [InlineData("run echo $(seq 9999)", 113, "arguments and variables")]
    [InlineData("serve --user root", 64, "name an unprivileged user")]
    public void A_mistake_is_explained(string arguments, int code, string error) =>
        Assert.Contains(error, cluster.Ready().Run($"ocf mpi {arguments}", code));

    [Fact]
    public void A_user_can_neither_start_nor_read_nor_alter_a_job()
    {
        var job = cluster.StartIdleJob();
        var n2 = cluster.Nodes[2];
        var id = n2.Run("ocf group list | grep -oP 'mpi/\\K\\w+'");
        var (key, group) = ($"cluster/mpi/jobs/{id}", $"mpi/{id}");
        n2.Run($"{AsUser} ocf state set allowed yes");
        string[] refused =
        [
            "mpi run true", $"state get {key}", $"state remove {key}", $"state set {key}2 \"$(ocf state get {key})\"",
            $"group send {group} forged", $"group join {group}",
        ];
        foreach (var command in refused) Assert.Equal(113, n2.Start($"{AsUser} ocf {command}").AwaitExit());
        Assert.Equal(77, n2.Start($"{AsUser} ocf node standby n2").AwaitExit());

        var listener = n2.Start($"{AsUser} ocf group cat {group}");
        listener.AwaitLine();
        job.WriteLine("confidential");
        job.AwaitLine("confidential");
        n2.Run($"ocf state remove {key}");
        job.Finish(102);
        cluster.AwaitNoJob();
        Assert.DoesNotContain("confidential", listener.Output);
    }

    private static string[] Sorted(string output) => [.. output.Split('\n').Order()];
}
