using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>A change is one request, and all nodes come to run what it has committed.</summary>
public sealed class ReconfigurationTests
{
    private const int Longest = RevisionEntries.MaxParts * StateLimits.Value;

    private static readonly ClusterConfiguration First = ChangingCluster.WithVotes(1, 1, 1);

    /// <summary>It differs in a vital setting, so nodes without it are kept out.</summary>
    private static readonly ClusterConfiguration Next =
        First with { Properties = First.Properties with { SymmetricCluster = false } };

    private readonly ChangingCluster _nodes = new(First);

    private MiniCluster Cluster => _nodes.Cluster;

    [Fact]
    public void All_nodes_apply_the_change_of_a_dead_client_without_waiting_for_a_timer()
    {
        _nodes.Begin(_nodes.Request(Next, 0), node: 1).End(hasDied: true);
        Cluster.Run(TimeSpan.FromMilliseconds(30));
        Assert.Equal([1, 1, 1], _nodes.Revisions);
    }

    [Fact]
    public void A_dry_run_and_a_repetition_change_nothing_and_force_does_not_override_the_revision()
    {
        var request = _nodes.Request(Next, 0);
        Assert.Equal(ChangeOutcome.Acceptable, _nodes.Decide(request with { IsDryRun = true }).Outcome);
        Assert.Empty(History().Numbers);
        Assert.Equal(new(ChangeOutcome.Committed, 1, [], [], []), _nodes.Decide(request));
        Assert.Equal(new(ChangeOutcome.Unchanged, 1, [], [], []), _nodes.Decide(request, node: 2));
        Assert.Equal(ChangeOutcome.Outdated, _nodes.Decide(_nodes.Request(First, 0) with { IsForced = true }).Outcome);
        Assert.Equal([0, 1], History().Numbers);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(100_000)]
    public void Of_simultaneous_changes_to_one_revision_exactly_one_is_committed(int length)
    {
        var requests = Enumerable.Range(0, 6).Select(_ => _nodes.Request(Next, 0, length)).ToArray();
        var clients = requests.Select((request, i) => _nodes.Begin(request, i % 3)).ToArray();
        Cluster.RunSeconds(6);
        var outcomes = clients.Select(client => client.Last<ChangeDecided>().Outcome).ToList();
        Assert.Equal([ChangeOutcome.Committed, .. Enumerable.Repeat(ChangeOutcome.Outdated, 5)], outcomes.Order());
        var winner = requests[outcomes.IndexOf(ChangeOutcome.Committed)].File.Bytes.ToArray();
        Assert.All([0, 1, 2], node => Assert.Equal(winner, Read(node).SelectMany(each => each.Part.Bytes.ToArray())));
    }

    [Fact]
    public void A_crash_at_any_moment_of_a_long_change_leaves_it_on_all_nodes_or_on_none()
    {
        var seen = new SortedSet<int>();
        for (var milliseconds = 0; milliseconds < 90; milliseconds += 4)
        {
            var nodes = new ChangingCluster(TestConfiguration.Of(3, new()));
            var next = nodes.Files[0] with { Revision = 1 };
            var client = nodes.Begin(nodes.Request(next, 0, 70_000));
            nodes.Cluster.Run(TimeSpan.FromMilliseconds(milliseconds));
            nodes.Cluster.Nodes[0].Restart();
            nodes.Cluster.RunSeconds(5);
            var revision = Assert.Single(nodes.Revisions.Distinct());
            if (client.Told.Length > 0) Assert.Equal(1, revision);
            Assert.Equal(ChangeOutcome.Committed, nodes.Decide(nodes.Request(next, (ulong)revision, 40_000)).Outcome);
            seen.Add(revision);
        }

        Assert.Equal([0, 1], seen);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_node_that_was_away_fetches_the_longest_revision_over_a_lossy_link(bool hasNewDisk)
    {
        Cluster.Nodes[2].Crash();
        Cluster.RunSeconds(5);
        Assert.Equal(ChangeOutcome.Committed, _nodes.Decide(_nodes.Request(Next, 0, Longest)).Outcome);
        var parts = 0;
        Cluster.Lose = (_, _, message) => message is RevisionPart && ++parts % 7 == 0;
        Cluster.Nodes[2].Restart(hasNewDisk);
        Cluster.RunSeconds(30);
        Assert.Equal([1, 1, 1], _nodes.Revisions);
        Assert.Equal(First.AllNodes, Cluster.Nodes[2].View?.Nodes);
    }

    [Theory]
    [InlineData(0, 23, 20)]
    [InlineData(Longest, 4, 2)]
    public void The_history_is_bounded_in_revisions_and_in_bytes(int length, int changes, int kept)
    {
        for (var i = 0; i < changes; i++) _nodes.Decide(_nodes.Request(Next, null, length));
        Assert.Equal(Enumerable.Range(changes - kept + 1, kept), History().Numbers.Select(number => (int)number));
        Assert.Equal(kept * (1 + length / StateLimits.Value), Entries().Count());
    }

    [Theory]
    [InlineData(3, Longest + 1)]
    [InlineData(2, StateLimits.Value + 1)]
    public void A_file_beyond_the_limit_of_the_protocol_level_is_refused(int level, int length)
    {
        var nodes = new ChangingCluster(First, level);
        var refused = nodes.Decide(nodes.Request(Next, 0, length) with { IsForced = true });
        Assert.Equal(ChangeOutcome.Refused, refused.Outcome);
        Assert.Contains($"{length - 1} is the most", Assert.Single(refused.Objections).Why);
        Assert.Equal(ChangeOutcome.Committed, nodes.Decide(nodes.Request(Next, 0, length - 1)).Outcome);
    }

    [Fact]
    public void A_change_that_was_answered_as_unavailable_is_never_made()
    {
        Cluster.Cut = (_, _) => true;
        Assert.Equal(ChangeOutcome.Unavailable, _nodes.Decide(_nodes.Request(Next)).Outcome);
        Cluster.Heal();
        Cluster.RunSeconds(10);
        Assert.Equal([0, 0, 0], _nodes.Revisions);
    }

    [Fact]
    public void A_node_that_cannot_run_a_revision_says_why_and_follows_once_it_can()
    {
        _nodes.Fault = (node, call) =>
            node == 1 && call is PrepareRevision ? new RevisionPrepared(call.Id, "no key") : null;
        _nodes.Decide(_nodes.Request(First with { Revision = 1 }));
        var told = Assert.Single(Read(1, atLeast: 1));
        Assert.True(told.HasFailed);
        Assert.EndsWith("no key", told.Obstacle);
        var objection = Assert.Single(_nodes.Decide(_nodes.Request(Next, 0), node: 1).Objections);
        Assert.StartsWith("this node does not run change 1", objection.Why);
        _nodes.Fault = (_, _) => null;
        Cluster.RunSeconds(11);
        Assert.Equal([1, 1, 1], _nodes.Revisions);
    }

    [Fact]
    public void An_entry_of_a_released_command_line_is_followed_and_a_later_damaged_one_is_not()
    {
        StateWrite[] writes =
            [new(ConfigurationChanges.KeyOf(1), _nodes.Write(Next).Text), new(ConfigurationChanges.KeyOf(7), "x")];
        _nodes.Begin(new ChangeState([], writes, "", TimeSpan.FromSeconds(1)));
        Cluster.RunSeconds(1);
        Assert.Equal([1, 1, 1], _nodes.Revisions);
        Assert.Equal(8UL, _nodes.Decide(_nodes.Request(First, 1)).Revision);
    }

    [Fact]
    public void Nodes_that_lost_all_disks_agree_on_the_later_of_two_revisions_with_one_number()
    {
        var (earlier, later) = (_nodes.Write(First), _nodes.Write(Next));
        foreach (var (i, file) in new[] { earlier, earlier, later }.Index())
        {
            _nodes.Files[i] = file.Cluster with { Agreed = new AgreedText(5, file.Text) };
            Cluster.Nodes[i].Restart(hasNewDisk: true);
        }

        Cluster.RunSeconds(10);
        Assert.All(_nodes.Files, file => Assert.Equal(later.Text, file.Agreed.Text));
        Assert.Equal(First.AllNodes, Cluster.Nodes[2].View?.Nodes);
        Assert.Equal([5], History().Numbers);
    }

    [Fact]
    public void Bad_requests_and_a_full_queue_are_answered()
    {
        var request = _nodes.Request(Next);
        Assert.Equal(ChangeOutcome.Invalid, _nodes.Decide(request with { Timeout = TimeSpan.MinValue }).Outcome);
        Assert.Equal(ChangeOutcome.Invalid, _nodes.Decide(request with { File = default(Payload) }).Outcome);
        for (var i = 0; i < 64; i++) _nodes.Begin(request);
        Assert.Equal(ChangeOutcome.Unavailable, _nodes.Decide(request).Outcome);
    }

    private IEnumerable<T> Ask<T>(ClientRequest request, int node)
    {
        var client = _nodes.Begin(request, node);
        Cluster.RunSeconds(1);
        return client.Told.Cast<T>();
    }

    private IEnumerable<ConfigurationTold> Read(int node, ulong atLeast = 0) =>
        Ask<ConfigurationTold>(new GetConfiguration(atLeast, TimeSpan.FromMinutes(1)), node);

    private IEnumerable<ClusterEntry> Entries() =>
        Ask<StateTold>(new ReadState(ConfigurationChanges.Prefix, true, true, false, 0), 0)
            .SelectMany(told => told.Entries).Select(entry => new ClusterEntry(entry.Key, entry.Value, entry.Changed));

    private RevisionEntries History() => RevisionEntries.FromEntries(Entries());
}
