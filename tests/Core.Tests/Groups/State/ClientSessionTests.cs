using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>A change in a client session takes effect at most once.</summary>
public sealed class ClientSessionTests
{
    private MiniCluster _cluster = TestClient.Formed(3);
    private ulong _sessions;

    [Fact]
    public void A_result_outlives_other_changes_and_reaches_a_new_disk_in_a_snapshot()
    {
        var (session, other) = (Open(), Open());
        var first = Add("n", session);
        for (var i = 1UL; i <= 1100; i++) Add("other", other with { Sequence = i });
        _cluster.Nodes[2].Restart(hasNewDisk: true);
        _cluster.RunSeconds(20);
        Assert.Contains(_cluster.Nodes[2].Raised, raised => raised is StateApplied { IsFetched: true });
        Assert.Equal(first, Add("n", session, node: 2));
    }

    [Fact]
    public void A_late_attempt_does_nothing_once_its_session_has_gone_on()
    {
        var session = Open();
        Add("n", session);
        Add("n", session with { Sequence = 2 });
        Assert.Equal(StateOutcome.SessionExpired, Add("n", session).Outcome);
        Assert.Equal("n=2", _cluster.Nodes[0].Read("n"));
    }

    [Theory]
    [InlineData("n")]
    [InlineData("local/n")]
    public void An_expired_session_stays_expired_after_a_restart_of_all_nodes(string key)
    {
        var usual = _cluster.Configuration;
        _cluster = new MiniCluster(new ClusterConfiguration(
            usual.Name, usual.Nodes, usual.Quorum, usual.Timing, usual.Properties with { ClientSessions = 128 },
            usual.Fencing, []));
        _cluster.BootAll().RunSeconds(5);
        var sessions = new List<SessionSequence>();
        for (var i = 0; i < 300; i++)
        {
            sessions.Add(Open(isLocal: key != "n"));
            Add(key, sessions[i]);
        }

        foreach (var node in _cluster.Nodes) node.PowerOff();
        _cluster.BootAll().RunSeconds(10);
        Assert.All(sessions[..^128], each => Assert.Equal(StateOutcome.SessionExpired, Add(key, each).Outcome));
        Assert.Equal(Enumerable.Range(173, 128), sessions[^128..].Select(each => (int)Add(key, each).Sum));
        Assert.Equal($"{key}=300", _cluster.Nodes[0].Read(key));
    }

    [Fact]
    public void A_session_of_another_log_is_refused_and_so_is_one_with_a_key()
    {
        Assert.Equal(StateOutcome.SessionExpired, Add("n", Open() with { Opened = ulong.MaxValue }).Outcome);
        Assert.Equal(StateOutcome.Invalid, Add("n", Open(), once: "key").Outcome);
    }

    [Theory]
    [InlineData("n")]
    [InlineData("local/n")]
    public void Level_2_has_no_sessions(string key)
    {
        FormAt(2);
        Assert.Null(Ask(new OpenClientSession(key != "n")).Last<ClientSessionOpened>().Revision);
        Assert.Equal(StateOutcome.Unavailable, Add(key, new SessionSequence(1, 0, 1)).Outcome);
    }

    /// <summary>At level 2 a node must forget what a node of the earlier release forgets.</summary>
    [Theory]
    [InlineData(2, 2)]
    [InlineData(3, 1)]
    public void The_level_decides_how_many_keys_of_earlier_clients_are_kept(int level, int sum)
    {
        FormAt(level);
        Add("n", null, once: "first");
        for (var i = 0; i < 1000; i++) Add("other", null, once: $"{i}");
        Assert.Equal(sum, Add("n", null, once: "first").Sum);
    }

    [Theory]
    [InlineData(StateOutcome.SessionExpired, StateOutcome.Unknown)]
    [InlineData(StateOutcome.Invalid, StateOutcome.Unknown)]
    [InlineData(StateOutcome.Unavailable, StateOutcome.Unknown)]
    [InlineData(StateOutcome.Busy, StateOutcome.Unknown)]
    [InlineData(StateOutcome.Conflict, StateOutcome.Conflict)]
    public void After_a_lost_answer_a_client_keeps_its_session_and_trusts_only_a_recorded_result(
        StateOutcome answer, StateOutcome concluded)
    {
        var retry = new ChangeRetry(new SessionSequence(1, 0, 1));
        Assert.Null(retry.OnAttempt(null));
        Assert.Equal(concluded, (retry.OnAttempt(new StateResult(answer, 0)) ?? retry.AtTimeout).Outcome);
        Assert.Equal(new SessionSequence(1, 0, 2), retry.Session);
    }

    private void FormAt(int level)
    {
        _cluster = new MiniCluster(3);
        foreach (var node in _cluster.Nodes[1..]) node.Speaks = new LevelRange(1, level);
        _cluster.BootAll().RunSeconds(5);
    }

    private TestClient Ask(ClientRequest request, int node = 0) => new TestClient(_cluster, node).Ask(request);

    private SessionSequence Open(bool isLocal = false) =>
        new(++_sessions, Assert.NotNull(Ask(new OpenClientSession(isLocal)).Last<ClientSessionOpened>().Revision), 1);

    private StateResult Add(string key, SessionSequence? session, int node = 0, string once = "") =>
        Ask(new ChangeState([], [new(key, null, null, 1, true)], once, TimeSpan.FromSeconds(10), session), node)
            .Last<StateChanged>().Result;
}
