using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Resources;
using Ocf.Tests.Locks;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.5: locks of clients on the nodes of a cluster.</summary>
public sealed class Section4_5_LockManager
{
    private readonly MiniCluster _cluster = new MiniCluster(3).BootAll();

    public Section4_5_LockManager() => _cluster.RunSeconds(5);

    /// <summary>Each holder has a greater token.</summary>
    [Fact]
    public void An_exclusive_lock_has_one_holder_after_the_other()
    {
        var users = Users();
        var calls = users.Select(user => user.Take("a")).ToArray();
        var tokens = new List<ulong>();
        for (var i = 0; i < users.Length; i++)
        {
            _cluster.RunSeconds(1);
            var holder = Array.FindIndex(users, user =>
                user.OutcomeOf(calls[Array.IndexOf(users, user)]) is LockOutcome.Granted or LockOutcome.Wanted);
            tokens.Add(users[holder].Told(calls[holder])[0].Token);
            Assert.Equal(i < users.Length - 1, users[holder].OutcomeOf(calls[holder]) == LockOutcome.Wanted);
            users[holder].End(calls[holder]);
            users[holder] = new LockUser(_cluster, holder);
        }

        Assert.Equal(tokens.Order().Distinct(), tokens);
    }

    /// <summary>A client that does not want to wait, or not for long, is told so in time.</summary>
    [Fact]
    public void A_client_waits_as_long_as_it_wants()
    {
        var users = Users();
        users[0].Take("a");
        _cluster.RunSeconds(1);
        var (once, short2) = (users[1].Take("a", seconds: 0), users[2].Take("a", seconds: 2));
        _cluster.Run(TimeSpan.FromMilliseconds(100));
        Assert.Equal(LockOutcome.Busy, users[1].OutcomeOf(once));
        _cluster.RunSeconds(1);
        Assert.Null(users[2].OutcomeOf(short2));
        _cluster.RunSeconds(1);
        Assert.Equal(LockOutcome.TimedOut, users[2].OutcomeOf(short2));
    }

    [Fact]
    public void A_client_may_wait_for_ever()
    {
        var users = Users();
        var first = users[0].Take("a");
        _cluster.RunSeconds(1);
        TimeSpan[] forever = [TimeSpan.FromTicks(-1), TimeSpan.MinValue, TimeSpan.MaxValue];
        var calls = forever.Select(timeout => users[1].Ask(
            call => new TakeLock("a", LockMode.ConcurrentRead, timeout, "", "") { Call = call })).ToArray();
        _cluster.RunSeconds(100);
        Assert.All(calls, call => Assert.Null(users[1].OutcomeOf(call)));
        users[0].End(first);
        _cluster.RunSeconds(1);
        Assert.All(calls, call => Assert.Equal(LockOutcome.Granted, users[1].OutcomeOf(call)));
    }

    /// <summary>Neither conversion could ever be granted.</summary>
    [Fact]
    public void Of_two_readers_that_both_want_to_write_one_is_refused_and_keeps_reading()
    {
        var users = Users();
        var (first, second) = (users[0].Take("a", LockMode.ProtectedRead), users[1].Take("a", LockMode.ProtectedRead));
        _cluster.RunSeconds(1);
        var waiting = users[0].Convert(first, LockMode.Exclusive);
        _cluster.RunSeconds(1);
        var refused = users[1].Convert(second, LockMode.Exclusive);
        _cluster.RunSeconds(1);
        Assert.Null(users[0].OutcomeOf(waiting));
        Assert.Equal((LockOutcome.Deadlock, LockMode.ProtectedRead), Last(users[1], refused));
        users[1].End(second);
        _cluster.RunSeconds(1);
        Assert.Equal((LockOutcome.Granted, LockMode.Exclusive), Last(users[0], waiting));
    }

    /// <summary>The lock keeps its old mode, and the client that gave up is told once.</summary>
    [Fact]
    public void A_conversion_that_is_given_up_leaves_the_lock_as_it_was()
    {
        var users = Users();
        var first = users[0].Take("a", LockMode.ProtectedRead);
        var second = users[1].Take("a", LockMode.ProtectedRead);
        _cluster.RunSeconds(1);
        var convert = users[0].Convert(first, LockMode.Exclusive, seconds: 1);
        _cluster.RunSeconds(2);
        Assert.Equal([LockOutcome.TimedOut], users[0].Told(convert).Select(told => told.Outcome));
        Assert.Equal(LockMode.ProtectedRead, users[0].Told(convert)[0].Mode);
        users[1].End(second);
        Assert.Equal(LockOutcome.Busy, Try(users[2], "a", LockMode.ConcurrentWrite));
        Assert.Equal(LockOutcome.Granted, Try(users[2], "a", LockMode.ProtectedRead));
    }

    /// <summary>Else its call would stay open while the connection goes on, and only so many may be.</summary>
    [Fact]
    public void A_conversion_ends_with_its_lock()
    {
        var users = Users();
        var first = users[0].Take("a", LockMode.ProtectedRead);
        users[1].Take("a", LockMode.ProtectedRead);
        _cluster.RunSeconds(1);
        var convert = users[0].Convert(first, LockMode.Exclusive);
        _cluster.RunSeconds(1);
        Assert.Null(users[0].OutcomeOf(convert));
        users[0].End(first);
        Assert.Equal(LockOutcome.Lost, users[0].OutcomeOf(convert));
    }

    /// <summary>Each holder reads what the last writer has left.</summary>
    [Fact]
    public void The_value_of_a_lock_passes_from_writer_to_reader()
    {
        var users = Users();
        var writer = users[0].Take("a");
        _cluster.RunSeconds(1);
        users[0].Convert(writer, LockMode.Null, "first");
        _cluster.RunSeconds(1);
        var reader = users[1].Take("a", LockMode.ProtectedRead);
        _cluster.RunSeconds(1);
        Assert.Equal(("first", false), ValueOf(users[1], reader));
        var refused = users[1].Convert(reader, LockMode.ProtectedRead, "second");
        _cluster.RunSeconds(1);
        Assert.Equal(LockOutcome.Invalid, users[1].OutcomeOf(refused));
    }

    [Fact]
    public void Names_and_values_are_bytes_of_any_kind()
    {
        var users = Users();
        byte[] bytes = [.. Enumerable.Range(0, 64).Select(i => (byte)(i * i * i % 256))];
        ulong Take(int node, byte[] name, string text = "") => users[node].Ask(call =>
            new TakeLock(text, LockMode.Exclusive, TimeSpan.MaxValue, "", "", BinaryName: new(name)) { Call = call });
        var writer = Take(0, bytes);
        users[0].Take("é");
        Take(0, [0xFF]);
        _cluster.RunSeconds(1);
        ulong[] calls = [Take(1, bytes), Take(1, [.. "é"u8]), Take(1, [.. "base64:/w=="u8]), Take(1, [0xFE])];
        var both = Take(1, bytes, "text");
        _cluster.RunSeconds(1);
        Assert.Equal([null, null, LockOutcome.Granted, LockOutcome.Granted], calls.Select(users[1].OutcomeOf));
        Assert.Equal(LockOutcome.Invalid, users[1].OutcomeOf(both));
        users[0].Ask(call => new ConvertLock(writer, LockMode.Null, default, new Payload(bytes)) { Call = call });
        _cluster.RunSeconds(1);
        Assert.Equal(bytes, users[1].Told(calls[0])[0].Value.Content.Bytes.ToArray());
    }

    /// <summary>The next holder learns that what the lock protects may be half changed.</summary>
    [Theory]
    [InlineData(true, false)]
    [InlineData(false, false)]
    [InlineData(false, true)]
    public void The_value_is_stale_after_a_writer_that_ended_without_a_word(bool nodeDies, bool isReleased)
    {
        var users = Users();
        users[1].Take("a", LockMode.Null);
        var writer = users[0].Take("a");
        _cluster.RunSeconds(1);
        users[0].Convert(writer, LockMode.Exclusive, "first");
        _cluster.RunSeconds(1);
        if (nodeDies) _cluster.Nodes[0].PowerOff();
        else users[0].End(writer, hasDied: !isReleased);
        _cluster.RunSeconds(30);
        var reader = users[2].Take("a", LockMode.ConcurrentRead);
        _cluster.RunSeconds(1);
        Assert.Equal(("first", !isReleased), ValueOf(users[2], reader));
    }

    /// <summary>What an administrator sees.</summary>
    [Fact]
    public void Any_node_lists_the_locks_of_all()
    {
        var users = Users();
        foreach (var user in users) user.Take("a", LockMode.ProtectedWrite);
        users[0].Take("b", LockMode.Null);
        _cluster.RunSeconds(2);
        var all = users[1].Ask(call => new ListLocks("", null) { Call = call });
        var one = users[2].Ask(call => new ListLocks("", new LockFilter(Name: "b")) { Call = call });
        _cluster.RunSeconds(1);
        var listed = users[1].Answers<LocksListed>(all).Single();
        Assert.Equal(["a", "a", "a", "b"], listed.Locks.Select(each => each.Key));
        Assert.Equal(2, listed.Locks.Count(each => each is { Mode: null, Wanted: LockMode.ProtectedWrite }));
        Assert.All(
            listed.Locks.Where(each => each.Mode is null),
            each => Assert.InRange(each.Waits, TimeSpan.FromSeconds(1.9), TimeSpan.FromSeconds(3)));
        Assert.Equal("b", users[2].Answers<LocksListed>(one).Single().Locks.Single().Key);
    }

    /// <summary>The absent node may have a release without locks, so the cluster stays at level 1.</summary>
    [Fact]
    public void A_cluster_in_the_middle_of_an_upgrade_says_why_it_grants_nothing()
    {
        var cluster = new MiniCluster(3);
        cluster.Nodes[2].Speaks = new(1, 1);
        cluster.BootAll().RunSeconds(5);
        foreach (var node in cluster.Nodes) node.Crash();
        cluster.Nodes[2].Speaks = cluster.Nodes[0].Speaks;
        foreach (var node in cluster.Nodes[..2]) node.Boot();
        var user = new LockUser(cluster, 0);
        var wanted = user.Take("a");
        var beforeAnyView = user.Ask(call => new ListLocks("", null) { Call = call });
        cluster.RunSeconds(5);
        var later = user.Ask(call => new ListLocks("", null) { Call = call });
        cluster.RunSeconds(1);
        Assert.All([beforeAnyView, later], call => Assert.True(
            user.Answers<LocksListed>(call) is [{ IsTooEarly: true, Locks: [{ Wanted: LockMode.Exclusive }] }]));
        Assert.Contains("until all nodes are members at once", Assert.Single(Warnings()));

        cluster.Nodes[2].Boot();
        cluster.RunSeconds(10);
        Assert.Equal(LockOutcome.Granted, user.OutcomeOf(wanted));
        Assert.Empty(Warnings());

        IEnumerable<string> Warnings() => cluster.Nodes[0].Stack!.StatusOf("membership")!.Warnings;
    }

    [Fact]
    public void A_node_that_leaves_tells_its_clients_that_their_locks_are_lost()
    {
        var users = Users();
        var held = users[0].Take("a");
        _cluster.RunSeconds(1);
        var next = users[1].Take("a");
        _cluster.Nodes[0].Raise(new OperatorCommand(OperatorAction.Leave, new NodeId(0), 0));
        _cluster.RunSeconds(1);
        Assert.Equal(LockOutcome.Lost, users[0].OutcomeOf(held));
        Assert.Equal(LockOutcome.Granted, users[1].OutcomeOf(next));
        Assert.Equal(LockOutcome.Unavailable, Try(users[0], "b", LockMode.Null));
    }

    private LockUser[] Users() => [.. _cluster.Nodes.Select((_, node) => new LockUser(_cluster, node))];

    private LockOutcome? Try(LockUser user, string name, LockMode mode)
    {
        var call = user.Take(name, mode, seconds: 0);
        _cluster.RunSeconds(1);
        return user.OutcomeOf(call);
    }

    private static (LockOutcome, LockMode) Last(LockUser user, ulong call) =>
        (user.Told(call)[^1].Outcome, user.Told(call)[^1].Mode);

    private static (string, bool) ValueOf(LockUser user, ulong call) =>
        (user.Told(call)[0].Value.Text, user.Told(call)[0].Value.IsStale);
}
