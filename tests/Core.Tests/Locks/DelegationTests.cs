using Ocf.Locks;
using Ocf.Nodes;

namespace Ocf.Tests.Locks;

/// <summary>Paper 4.5: the node that uses a lock decides about it, as long as no other node wants it.</summary>
public sealed class DelegationTests
{
    private readonly MiniCluster _cluster = new MiniCluster(3).BootAll();
    private int _messages;

    public DelegationTests()
    {
        _cluster.RunSeconds(5);
        _cluster.Lose = (from, to, message) =>
        {
            if (message is Data { Payload: LockMessage } && from != to) _messages++;
            return false;
        };
    }

    [Fact]
    public void A_lock_that_one_node_uses_costs_no_message()
    {
        for (var name = 0; name < 10; name++)
        {
            var user = new LockUser(_cluster, 0);
            user.End(Granted(user, $"orders/{name}"));
            _messages = 0;
            for (var i = 0; i < 10; i++)
            {
                var taken = Granted(user, $"orders/{name}");
                user.Convert(taken, LockMode.ProtectedRead, "value");
                user.End(taken);
            }

            Assert.Equal(0, _messages);
        }
    }

    [Fact]
    public void Another_node_gets_it_with_its_value_and_a_greater_token()
    {
        for (var name = 0; name < 10; name++)
        {
            var users = _cluster.Nodes.Select((_, node) => new LockUser(_cluster, node)).ToArray();
            var keeper = Granted(users[0], $"orders/{name}", LockMode.Null);
            var writer = Granted(users[0], $"orders/{name}");
            var reader = users[1].Take($"orders/{name}", LockMode.ProtectedRead);
            _cluster.RunSeconds(1);
            Assert.Null(users[1].OutcomeOf(reader));
            Assert.Equal(LockOutcome.Wanted, users[0].OutcomeOf(writer));
            users[0].Convert(writer, LockMode.Null, "left");
            _cluster.RunSeconds(1);
            var told = users[1].Told(reader)[0];
            Assert.Equal((LockOutcome.Granted, "left", false), (told.Outcome, told.Value.Text, told.Value.IsStale));
            Assert.True(told.Token > users[0].Told(writer)[0].Token);
            foreach (var call in new[] { keeper, writer }) users[0].End(call);
        }
    }

    /// <param name="converts">The last user keeps one lock and converts it, instead of taking new ones.</param>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_name_stays_with_its_master_while_it_is_shared_and_then_moves_to_its_last_user(bool converts)
    {
        var users = _cluster.Nodes.Select((_, node) => new LockUser(_cluster, node)).ToArray();
        for (var name = 0; name < 6; name++)
        {
            var (key, delegated) = ($"orders/{name}", Delegated());
            for (var turn = 0; turn < 12; turn++)
            {
                users[turn % 3].End(Granted(users[turn % 3], key));
                if (turn > 2) Assert.Equal(delegated, Delegated());
            }

            var kept = Granted(users[0], key, LockMode.ProtectedRead);
            if (!converts) users[0].End(kept);
            for (var turn = 0; turn < 10; turn++)
            {
                if (turn == 6) _messages = 0;
                if (converts) users[0].Convert(kept, turn % 2 == 0 ? LockMode.Exclusive : LockMode.Null);
                else users[0].End(Granted(users[0], key));
                _cluster.Run(TimeSpan.FromMilliseconds(500));
            }

            Assert.Equal(0, _messages);
        }
    }

    /// <summary>A node that has used more names than it keeps gives back those that it used first.</summary>
    [Fact]
    public void A_node_keeps_so_many_names_and_no_more()
    {
        const int names = 40_000;
        var user = new LockUser(_cluster, 0);
        for (var i = 0; i < names; i++)
        {
            user.End(user.Take($"orders/{i}"));
            if (i % 100 == 0) _cluster.Run(TimeSpan.FromMilliseconds(10));
        }

        _cluster.RunSeconds(1);
        Assert.Equal(10_000, Delegated());
        Granted(new LockUser(_cluster, 1), "orders/0");
        Granted(new LockUser(_cluster, 1), $"orders/{names - 1}");
    }

    /// <summary>
    /// Before a node has sent what a client wants, it may hear that the name was left to it and is called back. The
    /// master must hear of the wish once.
    /// </summary>
    [Fact]
    public void A_lock_wanted_while_the_name_comes_and_goes_is_granted_once()
    {
        for (var node = 0; node < 3; node++)
            for (var i = 0; i < 10; i++) new LockUser(_cluster, node).Take($"other/{i}", LockMode.Null);
        _cluster.RunSeconds(1);
        var late = 0;
        for (var i = 0; i < 10; i++)
        {
            var name = $"orders/{i}";
            var (user, rival, second) = (new LockUser(_cluster, 0), new LockUser(_cluster, 1), 0UL);
            _cluster.Lose = (_, to, message) =>
            {
                if (message is Data { Payload: LocksDecided } && to.Index == 0 && second == 0) second = user.Take(name);
                return false;
            };
            var first = user.Take(name);
            var other = rival.Take(name);
            _cluster.RunSeconds(1);
            Assert.All(_cluster.Nodes, node => Assert.Equal("", node.HaltReason));
            user.End(first);
            _cluster.RunSeconds(1);
            rival.End(other);
            _cluster.RunSeconds(1);
            if (second == 0) continue;
            late++;
            Assert.Single(user.Told(second), told => told.Outcome == LockOutcome.Granted);
        }

        Assert.NotEqual(0, late);
    }

    private long? Delegated() => _cluster.Nodes
        .SelectMany(node => node.Stack!.Components.OfType<LockManager>().Single().Status)
        .Where(value => value.Name == "names delegated to this node").Sum(value => value.Number);

    private ulong Granted(LockUser user, string name, LockMode mode = LockMode.Exclusive)
    {
        var taken = user.Take(name, mode);
        _cluster.Run(TimeSpan.FromMilliseconds(500));
        Assert.Equal(LockOutcome.Granted, user.OutcomeOf(taken));
        return taken;
    }
}
