namespace Ocf.Tests;

/// <summary>Runs the cases of <c>calls.c</c> and <c>process.c</c> on both stacks.</summary>
[Slow, Needs(Need.Root, Need.Corosync, Need.PkgConfig)]
[ReleaseOnly]
public sealed class LibocfCallTests(LibocfCallTests.Nodes nodes) : IClassFixture<LibocfCallTests.Nodes>
{
    public static MatrixTheoryData<bool, string> Calls => new(
        [false, true],
        ["membership", "draft", "message_sizes", "slow_reader", "bad_arguments", "differences", "stale_handles"]);

    public static MatrixTheoryData<bool, string> ProcessCases => new(
        [false, true],
        [
            "forks", "blocked_signals", "dispositions", "interruption", "collections", "close_in_callback",
            "close_from_thread", "descriptors", "locked_memory", "limited_addresses",
        ]);

    [Theory, MemberData(nameof(Calls))]
    public void Calls_do_what_the_headers_say(bool isCorosync, string name) =>
        nodes.Of(isCorosync).Start(1, $"{Installed.Compile("calls.c")} {name}").Finish();

    [Theory, MemberData(nameof(ProcessCases))]
    public void The_library_fits_into_a_daemon(bool isCorosync, string name) =>
        nodes.Of(isCorosync).Start(1, $"{Installed.Compile("process.c")} {name}").Finish();

    [Theory, InlineData(false), InlineData(true)]
    public void A_session_outlives_dlclose(bool isCorosync) => nodes.Of(isCorosync)
        .Start(1, $"{Installed.Compile("unload.c", "-ldl")} $PREFIX/lib/libocf.so.1").Finish();

    [Fact]
    public void New_sessions_do_not_displace_old_ones() =>
        nodes.Of(isCorosync: false).Start(1, $"{Installed.Compile("calls.c")} many_sessions").Finish();

    [Fact]
    public void The_replacement_libraries_do_not_pass_for_Corosync() => Assert.Contains(
        "is Ocf's replacement",
        nodes.Of(isCorosync: true)
            .Start(1, $"LD_LIBRARY_PATH=$PREFIX/lib/ocf/corosync {Installed.Compile("calls.c")} differences")
            .Finish(1));

    [Theory, InlineData(false), InlineData(true)]
    public void A_frozen_daemon_gives_timeouts_and_a_dead_one_errors(bool isCorosync)
    {
        using var stack = new EitherStack(isCorosync, 1);
        var (daemon, client) = (stack.Daemons[0], stack.Start(1, $"{Installed.Compile("calls.c")} frozen_then_dead"));
        client.AwaitLine("ready");
        daemon.Signal("STOP");
        stack.Machines[1].Await($"cat /proc/{daemon.Id}/status", "(stopped)");
        client.WriteLine("");
        client.AwaitLine("waiting");
        daemon.Signal("KILL");
        daemon.AwaitExit();
        client.Finish();
    }

    [Theory(Explicit = true), Trait("run", "on-request"), InlineData(false), InlineData(true)]
    public void Measure_the_footprint(bool isCorosync)
    {
        foreach (var argument in Enumerable.Repeat("", 5).Append("locked"))
        {
            var figures = nodes.Of(isCorosync).Start(1, $"{Installed.Compile("footprint.c")} {argument}").Finish();
            TestContext.Current.TestOutputHelper?.WriteLine($"{figures}{argument}");
        }
    }

    /// <summary>Started on demand, so that a machine without the means skips the tests.</summary>
    public sealed class Nodes : IDisposable
    {
        private EitherStack? _ocf, _corosync;

        public EitherStack Of(bool isCorosync) => isCorosync ? _corosync ??= new(true, 1) : _ocf ??= new(false, 1);

        public void Dispose()
        {
            _ocf?.Dispose();
            _corosync?.Dispose();
        }
    }
}
