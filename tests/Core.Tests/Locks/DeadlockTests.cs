using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Tests.Locks;

/// <summary>Transactions that wait for each other over several names.</summary>
public sealed class DeadlockTests
{
    [Theory]
    [InlineData("a1>b1 b2>a2", "a1 b2")]
    [InlineData("a1>b1 b2>c1 c2>a2", "a1 b2 c2")]
    [InlineData("a1>b1 b2>c1", "")]
    [InlineData("a1>b1 b1>a1", "a1 b1")]
    [InlineData("a1>b1 b2>a2 c1>d1 d2>c2 e1>a2", "a1 b2, c1 d2")]
    [InlineData("a1>a2", "a1")]
    [InlineData("a1>b1 a2>b1 a2>a1", "")]
    [InlineData("a1>c1 b1>a1 b2>c2 a2>b2", "")]
    [InlineData("-1>b1 b2>-2", "")]
    [InlineData("-1>b1 b2>-1", "-1 b2")]
    public void A_cycle_is_found_with_the_transactions_in_it(string waits, string cycles)
    {
        var graph = new WaitGraph();
        foreach (var wait in waits.Split(' '))
        {
            var ends = wait.Split('>');
            foreach (var end in ends) graph.Add(IdOf(end), new OwnedLock(0, 1, end[0] == '-' ? "" : $"{end[0]}"));
            graph.Add(new LockWait(IdOf(ends[0]), IdOf(ends[1])));
        }

        var found = graph.FindCycles();
        Assert.Equal(cycles, string.Join(", ", found.Select(cycle => string.Join(' ', cycle.Locks.Select(Name)))));
        Assert.All(found, cycle => Assert.NotEqual((byte)0, cycle.Victim.Node.Index));
    }

    [Fact]
    public void A_cycle_whose_victim_has_given_up_needs_no_second_one()
    {
        var graph = new WaitGraph();
        foreach (var name in new[] { "a1", "a2", "b1", "b2" })
            graph.Add(IdOf(name), new OwnedLock(0, name == "a1" ? 1UL : 0, name[..1]));
        graph.Add(new LockWait(IdOf("a1"), IdOf("b1")));
        graph.Add(new LockWait(IdOf("b2"), IdOf("a2")));
        Assert.Empty(graph.FindCycles());
    }

    /// <summary>One of them is told so, and no other. The others go on once it has released what it has.</summary>
    /// <param name="begun">The nodes in the order in which their transactions begin.</param>
    [Theory]
    [InlineData("012", "000", 2)]
    [InlineData("210", "000", 0)]
    [InlineData("012", "101", 1)]
    [InlineData("102", "559", 0)]
    public void Of_the_transactions_with_the_lowest_priority_the_youngest_is_refused(
        string begun, string priorities, int victim)
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(5);
        var users = cluster.Nodes.Select((_, node) => new LockUser(cluster, node)).ToArray();
        string[] names = ["a", "b", "c"];
        ulong Take(int i, string name) => users[i].Ask(call =>
            new TakeLock(name, LockMode.Exclusive, TimeSpan.MaxValue, "", $"t{i}")
            {
                Call = call, Priority = (uint)(priorities[i] - '0'),
            });
        var first = new ulong[3];
        foreach (var i in begun.Select(digit => digit - '0'))
        {
            first[i] = Take(i, names[i]);
            cluster.RunSeconds(1);
        }

        var second = users.Select((_, i) => Take(i, names[(i + 1) % 3])).ToArray();
        cluster.RunSeconds(5);
        var told = users.Select((user, i) => user.OutcomeOf(second[i])).ToArray();
        var refused = Array.IndexOf(told, LockOutcome.Deadlock);
        Assert.Equal(victim, refused);
        Assert.Single(told, outcome => outcome is not null);
        users[refused].End(first[refused]);
        cluster.RunSeconds(1);
        Assert.Equal(LockOutcome.Granted, users[(refused + 2) % 3].OutcomeOf(second[(refused + 2) % 3]));
    }

    /// <summary>The search spans lockspaces, and leaves out what a client takes care of itself.</summary>
    [Theory]
    [InlineData(LockFlags.None, 1)]
    [InlineData(LockFlags.NoDeadlockWait, 0)]
    [InlineData(LockFlags.NoDeadlockBlock, 0)]
    public void A_lock_can_stay_out_of_the_search(LockFlags flags, int victims)
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(5);
        LockUser[] users = [new(cluster, 0), new(cluster, 1)];
        foreach (var user in users)
            user.Ask(call => new OpenLockspace("s", new(64, false, false, []), false, false, "") { Call = call });
        for (var turn = 0; turn < 4; turn++)
        {
            cluster.RunSeconds(1);
            var (at, parent) = (turn % 2, turn is 0 or 3 ? 1UL : 0);
            var take = new TakeLock("a", LockMode.Exclusive, TimeSpan.MaxValue, "", $"t{at}", Parent: parent);
            users[at].Ask(call => take with { Call = call, Flags = at == 0 ? (uint)flags : 0 });
        }

        cluster.RunSeconds(5);
        Assert.Equal(victims, users.Count(user => user.OutcomeOf(3) == LockOutcome.Deadlock));
    }

    /// <summary>Names such as b2: the second lock of transaction b; a dash is none.</summary>
    private static ProgramCall IdOf(string name) => new(new NodeId((byte)(name[0] == '-' ? 0 : name[0] - 'a' + 1)), 1,
        (ulong)(name[1] - '0'));

    private static string Name((ProgramCall Id, ulong Turn) known) =>
        $"{(known.Id.Node.Index == 0 ? '-' : (char)('a' + known.Id.Node.Index - 1))}{known.Id.Number}";
}
