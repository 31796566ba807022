using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Tests;
using Ocf.Tests.Groups;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.8.3: clients and the cluster publish events, and clients read them.</summary>
public sealed class Section4_8_3_Events
{
    private static readonly PublishEvent News = new("t", "text", "", "test", 3, null, "", TimeSpan.FromSeconds(9));

    private MiniCluster _cluster = TestClient.Formed(3);

    /// <summary>A reader gets more only when it asks again.</summary>
    [Fact]
    public void All_nodes_tell_the_same_events_with_publisher_and_time()
    {
        var (reader, gone) = (Ask(new ReadEvents("t", 0, [])), Ask(new ReadEvents("t", 0, [])));
        gone.Cancel();
        for (var node = 0; node < 3; node++) Ask(News with { Subject = "s", Priority = node }, node);
        var first = new EventTold(1, "text", "s", 0, "test", _cluster.Configuration.Nodes[0].Name, At: 5);
        first = first with { Id = reader.Last<EventsTold>().Events[0].Id };
        Assert.Equal([new EventsTold(0, [first], 1)], reader.Told);
        Assert.Empty(gone.Told);
        Assert.Single(Enumerable.Range(0, 3).Select(node => Ask(new ReadEvents("t", 0, []), node).Told[0]).Distinct());
        Assert.Equal("1 2 3", Read());
    }

    /// <summary>The order is the same on each node, whichever topic a reader names first.</summary>
    [Theory]
    [InlineData(0, "a", "b")]
    [InlineData(2, "b", "a")]
    public void The_events_of_several_topics_come_in_one_order(int node, string first, string second)
    {
        foreach (var (index, topic) in "baabcba".Index()) Ask(News with { Topic = $"{topic}", Text = $"{index}" });
        var (places, heard) = (new TopicPlace[] { new(first, 0), new(second, 0) }, "");
        TestClient reader;
        while ((reader = Ask(new ReadEvents(first, places[0].After, [], Others: new(places[1..])), node)).Told.Any())
        {
            var told = reader.Last<EventsTold>();
            places[told.Place] = places[told.Place] with { After = told.Last };
            heard += string.Concat(told.Events.Select(each => each.Text));
        }

        Assert.Equal("012356", heard);
        Ask(News with { Topic = second });
        Assert.Equal((1, 4UL), (reader.Last<EventsTold>().Place, reader.Last<EventsTold>().Last));
    }

    /// <summary>Events that a filter has passed over must not count as lost when they are dropped later.</summary>
    [Fact]
    public void A_reader_of_several_topics_learns_what_its_filter_has_passed_over()
    {
        var reader = Ask(new ReadEvents("a", 0, ["wanted"], Others: new([new("b", 0)])));
        Ask(News with { Topic = "b", Subject = "other" });
        Assert.Empty(reader.Told);
        Ask(News with { Topic = "a", Subject = "wanted" });
        Assert.Equal(new EventsTold(0, [], 1, Place: 1), reader.Last<EventsTold>());
        var next = Ask(new ReadEvents("a", 0, ["wanted"], Others: new([new("b", 1)])));
        Assert.Single(next.Last<EventsTold>().Events);
    }

    /// <summary>A secret topic behind another one needs the same right as alone.</summary>
    [Fact]
    public void Only_administrators_create_topics()
    {
        StateOutcome Publish() => Ask(News with { IsRestricted = true }).Last<StateChanged>().Result.Outcome;
        foreach (var act in Enum.GetValues<TopicAct>())
            if (new UseTopic("t", act, "c", null, "", News.Patience) is { Needs: < ClientAccess.Administer } allowed)
                Ask(allowed);
        Assert.Equal(StateOutcome.Conflict, Publish());
        Use(TopicAct.Create);
        Assert.Equal((StateOutcome.Done, "1"), (Publish(), Read()));
        Assert.Equal(ClientAccess.Administer, new ReadEvents("t", 0, [], Others: new([new(Topics.Audit, 0)])).Needs);
    }

    [Theory]
    [InlineData("*", null, "1 2 3")]
    [InlineData("disk*", null, "1 2")]
    [InlineData("*/full", null, "2 3")]
    [InlineData("*k/*", null, "2")]
    [InlineData("disk", null, "1")]
    [InlineData("*/full", 1, "2")]
    public void Filters_choose_by_subject_and_priority(string filter, int? priority, string numbers)
    {
        foreach (var (index, subject) in new[] { "disk", "disk/full", "log/full" }.Index())
            Ask(News with { Subject = subject, Priority = index });
        Assert.Equal(numbers, Read(new ReadEvents("t", 0, ["other", filter], priority)));
    }

    /// <summary>The next coordinator ends a retention that the lost one was watching.</summary>
    [Fact]
    public void An_event_that_has_expired_or_was_cleared_is_told_as_lost()
    {
        for (var i = 1; i <= 4; i++) Ask(News with { Retention = i == 2 ? TimeSpan.FromSeconds(10) : null });
        Use(TopicAct.Clear, number: 4);
        _cluster.Nodes[0].Crash();
        _cluster.RunSeconds(9);
        Assert.Equal("1 2 3 lost:1", Read());
        _cluster.RunSeconds(4);
        Assert.Equal("1 lost:1 3 lost:1", Read());
    }

    [Theory]
    [InlineData(1009, 1, "1 lost:10 12 13 ")]
    [InlineData(300, StateLimits.Value, "1 lost:4")]
    public void A_flood_drops_low_priorities_and_leaves_half_of_the_state(int events, int length, string begin)
    {
        _cluster = TestClient.Formed(1);
        var flood = News with { Text = new string('x', length) };
        for (var i = 0; i <= events; i++) Ask(i == 0 ? News with { Priority = 0 } : flood);
        Assert.StartsWith(begin, Read());
        Assert.EndsWith($" {events} {events + 1}", Read());
    }

    [Fact]
    public void A_cursor_only_moves_forward_and_outlives_all_nodes()
    {
        Assert.Equal(0UL, Use(TopicAct.Open, "c").Revision);
        for (var i = 0; i < 3; i++) Ask(News);
        Use(TopicAct.Acknowledge, "c", 2);
        Use(TopicAct.Acknowledge, "c", 1);
        Assert.Equal(StateOutcome.Conflict, Use(TopicAct.Acknowledge, "c", 4).Outcome);
        foreach (var node in _cluster.Nodes) node.Crash();
        _cluster.BootAll().RunSeconds(10);
        Assert.Equal((2UL, "1 2 3"), (Use(TopicAct.Open, "c", 0).Revision, Read()));
        Use(TopicAct.Forget, "c");
        Assert.Equal(3UL, Use(TopicAct.Open, "c").Revision);
    }

    [Fact]
    public void A_reader_goes_on_after_its_topic_was_removed()
    {
        Ask(News);
        var reader = Ask(new ReadEvents("t", Use(TopicAct.Open, "c").Revision, []));
        Use(TopicAct.Remove);
        Assert.Equal("events/t=1", _cluster.Nodes[0].Read("events/"));
        Ask(News);
        Assert.Equal(2UL, reader.Last<EventsTold>().Events.Single().Number);
    }

    /// <summary>As with a file that is open, the old topic loses only its name.</summary>
    [Fact]
    public void Clients_keep_an_unlinked_topic_to_themselves()
    {
        var old = Use(TopicAct.Bind).Revision;
        Ask(News);
        Use(TopicAct.Unlink);
        Use(TopicAct.Open, "c");
        Ask(News);
        Ask(News with { Generation = old });
        Ask(new UseTopic("t", TopicAct.Acknowledge, "c", 3, "", News.Patience, old));
        Assert.Equal(("1 3", "2"), (Read(new ReadEvents("t", 0, [], Generation: old)), Read()));
        Assert.Equal(1UL, Use(TopicAct.Open, "c").Revision);
        Assert.Equal(StateOutcome.Invalid, Ask(News with { Generation = 2 }).Last<StateChanged>().Result.Outcome);
    }

    [Fact]
    public void A_reader_is_told_that_its_node_leaves()
    {
        var reader = Ask(new ReadEvents("t", 0, []));
        _cluster.Nodes[^1].Raise(new NodeLeaving(StopNow: false));
        Assert.True(reader.Last<EventsTold>().IsLeaving);
    }

    /// <summary>A topic that no client has opened costs nothing.</summary>
    [Fact]
    public void The_cluster_publishes_views_fencing_and_changes_of_its_configuration()
    {
        Assert.Equal("", _cluster.Nodes[0].Read("events/"));
        Use(TopicAct.Open, topic: Topics.Membership);
        Use(TopicAct.Open, topic: Topics.Configuration);
        _cluster.Nodes[0].Crash();
        _cluster.RunSeconds(10);
        _cluster.Nodes[1].Set(ConfigurationChanges.KeyOf(7), "file");
        _cluster.Run(TimeSpan.FromMilliseconds(100));
        Assert.Equal([3, 2], TextsOf(Topics.Membership).Select(text => text.Split(',').Length));
        Assert.Contains("confirmed", TextsOf(Topics.Fencing).Single());
        Assert.Equal(["change=7"], TextsOf(Topics.Configuration));
    }

    [Fact]
    public void Wrong_requests_are_refused()
    {
        ClientRequest[] wrong =
        [
            News with { Topic = Topics.Fencing }, News with { Topic = "t#1" }, News with { Priority = 4 },
            News with { Retention = TimeSpan.MaxValue }, new ReadEvents("cluster/none", 0, []),
            new ReadEvents("t", 0, ["a*b"]), new ReadEvents("t", 0, [], Others: new([new("t", 0)])),
            new ReadEvents("t", 0, [], Others: new([new("a#b", 0)])),
        ];
        Assert.All(wrong, request => Assert.Equal(RefusalReason.Invalid, Ask(request).Refusal));
    }

    /// <summary>The state keeps few results, and a repeated request whose result is gone is done twice.</summary>
    [Fact]
    public void A_user_who_may_only_read_has_no_result_kept()
    {
        var open = new UseTopic("t", TopicAct.Open, "", null, "", News.Patience);
        Assert.Equal((ClientAccess.Read, ClientAccess.Use), (open.Needs, (open with { Once = "key" }).Needs));
    }

    private TestClient Ask(ClientRequest request, int? node = null) =>
        new TestClient(_cluster, node ?? _cluster.Nodes.Length - 1).Ask(request);

    private StateResult Use(TopicAct act, string cursor = "", ulong? number = null, string topic = "t") =>
        Ask(new UseTopic(topic, act, cursor, number, "", News.Patience)).Last<StateChanged>().Result;

    private IEnumerable<string> TextsOf(string topic) =>
        Ask(new ReadEvents(topic, 0, [])).Last<EventsTold>().Events.Select(each => each.Text);

    /// <summary>The numbers of all events that a reader is told, and its gaps.</summary>
    private string Read(ReadEvents? read = null)
    {
        var words = new List<string>();
        for (read ??= new("t", 0, []); Ask(read).Told is [EventsTold told]; read = read with { After = told.Last })
        {
            if (told.Lost > 0) words.Add($"lost:{told.Lost}");
            words.AddRange(told.Events.Select(each => $"{each.Number}"));
        }

        return string.Join(' ', words);
    }
}
