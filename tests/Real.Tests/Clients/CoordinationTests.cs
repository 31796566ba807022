using Ocf.Client;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>Barriers, votes, queues and topics, as programs and scripts beside a real node use them.</summary>
public sealed class CoordinationTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    private Cluster Cluster => new(_local.Socket);

    public void Dispose() => _local.Dispose();

    /// <summary>As a double barrier it keeps the rounds of all parties apart.</summary>
    [Fact]
    public async Task No_party_is_a_round_ahead_of_another()
    {
        var (done, serial) = (0, 0);
        await Task.WhenAll(Enumerable.Range(0, 4).Select(async _ =>
        {
            await using var barrier = await Cluster.JoinBarrierAsync("rounds", new() { Parties = 4 });
            for (var round = 1; round <= 5; round++)
            {
                Interlocked.Increment(ref done);
                if ((await barrier.EnterAsync()).IsSerial) Interlocked.Increment(ref serial);
                Assert.Equal(4 * round, done);
                await barrier.EnterAsync();
            }
        }));
        Assert.Equal(5, serial);
    }

    [Fact]
    public async Task A_party_that_gives_up_withdraws_or_breaks_the_barrier()
    {
        var hasty = new BarrierOptions { Parties = 2, Timeout = TimeSpan.Zero };
        await using var first = await Cluster.JoinBarrierAsync("b", hasty);
        await using var second = await Cluster.JoinBarrierAsync("b", hasty with { OnTimeout = BarrierTimeout.Break });
        await Assert.ThrowsAsync<TimeoutException>(() => first.EnterAsync());
        await Assert.ThrowsAsync<BarrierBrokenException>(() => second.EnterAsync());
        await Assert.ThrowsAsync<BarrierBrokenException>(() => first.EnterAsync());
    }

    [Fact]
    public async Task A_party_enters_again_after_it_has_cancelled_and_learns_that_its_node_has_ended()
    {
        await using var barrier = await Cluster.JoinBarrierAsync("b", new() { Parties = 2 });
        using var timeout = new CancellationTokenSource(50);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => barrier.EnterAsync("", timeout.Token));
        var waiting = barrier.EnterAsync();
        var second = await Assert.ThrowsAsync<RequestRefusedException>(() => barrier.EnterAsync());
        Assert.Equal(RefusalReason.Busy, second.Reason);
        _local.Crash();
        await Assert.ThrowsAsync<OutcomeUnknownException>(() => waiting);
    }

    /// <summary>The only party is released as soon as it has entered, so the cancellation is late.</summary>
    [Fact]
    public async Task A_party_that_cancels_is_told_of_a_release_that_was_decided_before()
    {
        await using var barrier = await Cluster.JoinBarrierAsync("b", new() { Parties = 1 });
        for (var generation = 1UL; generation <= 10; generation++)
        {
            using var timeout = new CancellationTokenSource();
            var entering = barrier.EnterAsync("", timeout.Token);
            await timeout.CancelAsync();
            var pass = await entering;
            Assert.Equal((generation, true), (pass.Generation, pass.IsSerial));
        }
    }

    [Fact]
    public async Task A_script_proposes_and_a_client_votes_in_two_phases()
    {
        await using var group = await Cluster.JoinVotingAsync("g");
        var script = OcfProgram.RunAsync(90, "vote", "propose", "g", "up", "--state", "v2", "--socket", _local.Socket);
        await foreach (var asked in group.ReadAsync().OfType<VoteAsked>().Take(2))
        {
            Assert.True(await group.VoteAsync(asked, asked.Phase == 1 ? Vote.Continue : Vote.Approve));
            Assert.False(await group.VoteAsync(asked, Vote.Reject));
        }

        Assert.Equal("v2", (await group.ReadAsync().OfType<VoteDecided>().FirstAsync()).State);
        using var ended = await script;
        Assert.StartsWith("approved: up\n", ended.Output);
    }

    [Fact]
    public async Task A_client_admits_a_script_which_then_rejects_the_next_client()
    {
        var options = new GroupOptions { Admission = new(TimeSpan.FromMinutes(2)) };
        await using var group = await Cluster.JoinVotingAsync("g", options);
        using var script = new OcfProgram(
            "vote", "join", "g", "--admit", "120", "--socket", _local.Socket, "--", "/bin/sh", "-c",
            "test -z \"$OCF_APPLICANT\"");
        await foreach (var asked in group.ReadAsync().OfType<VoteAsked>().Take(2))
            await group.VoteAsync(asked, asked.Phase == 1 ? Vote.Continue : Vote.Approve);
        var next = Cluster.JoinVotingAsync("g");
        await group.VoteAsync(await group.ReadAsync().OfType<VoteAsked>().FirstAsync(), Vote.Approve);
        Assert.Equal(RefusalReason.NotAdmitted, (await Assert.ThrowsAsync<RequestRefusedException>(() => next)).Reason);
    }

    [Fact]
    public async Task A_script_that_is_expelled_by_a_vote_runs_its_command()
    {
        await using var group = await Cluster.JoinVotingAsync("g");
        var script = OcfProgram.RunAsync(
            90, "vote", "join", "g", "--on-expel", "echo deactivated", "--socket", _local.Socket, "--", "true");
        var joined = await group.ReadAsync().OfType<VotersTold>().FirstAsync(told => told.Voters.Count > 1);
        await group.ProposeAsync(new Proposal("go", Limit: null, Expel: joined.Voters.Max(voter => voter.Id)));
        using var ended = await script;
        Assert.EndsWith("deactivated\n", ended.Output);
    }

    [Fact]
    public async Task A_script_gets_the_message_that_a_client_has_not_finished()
    {
        var queue = Cluster.Queue("q");
        foreach (var text in new[] { "a", "b", "c" }) await queue.PutAsync(text);
        await using (var worker = await queue.JoinAsync())
        {
            await worker.FinishAsync(await worker.TakeAsync());
            Assert.Equal("b", (await worker.TakeAsync()).Text);
        }

        using var script = new OcfProgram(
            "queue", "work", "q", "--socket", _local.Socket, "--", "/bin/sh", "-c", "echo $OCF_MESSAGE$OCF_ATTEMPT");
        await Polling.UntilAsync(() => script.Output.Length >= 6, "the script has two messages");
        Assert.Equal(["b2", "c1"], script.Output.Split('\n')[..2].Order());
    }

    /// <summary>The kernel says which program has asked.</summary>
    [Fact]
    public async Task The_audit_trail_names_the_process_that_has_changed_an_entry()
    {
        var revision = await Cluster.State.SetAsync("color", "blue");
        var told = await Cluster.Topic("cluster/audit").ReadAsync(after: 0).FirstAsync();
        Assert.Equal(($"revision={revision} change=set key=\"color\"", "only"), (told.Text, told.Node));
        Assert.Matches($"^uid=[0-9]+ pid={Environment.ProcessId}$", told.Publisher);
    }

    [Fact]
    public async Task Another_user_publishes_once_an_administrator_has_created_the_topic()
    {
        using var user = await _local.ConnectWithAsync(ClientAccess.Use);
        var news = new PublishEvent("t", "text", "", "", 3, null, "", TimeSpan.FromMinutes(1));
        await user.AskAsync(1, news);
        Assert.Equal(new StateChanged(new(StateOutcome.Conflict, 0)), (await user.ReceiveAsync())?.Answer);
        using var created = await OcfProgram.RunAsync(90, "event", "create", "t", "--socket", _local.Socket);
        await user.AskAsync(2, news);
        Assert.Equal(new StateChanged(new(StateOutcome.Done, 1)), (await user.ReceiveAsync())?.Answer);
    }

    /// <summary>Each topic has its own place of the cursor.</summary>
    [Fact]
    public async Task A_reader_of_several_topics_gets_their_events_in_one_order()
    {
        foreach (var topic in "baab") await Cluster.Topic($"{topic}").PublishAsync("");
        var both = Cluster.Topic("a").ReadAsync(new Subscription { OtherTopics = ["b"], After = 0, Cursor = "c" })
            .Select(each => $"{each.Topic}{each.Number}");
        Assert.Equal(["b1", "a1", "a2"], await both.Take(3).ToListAsync());
        Assert.Equal(["a2", "b2"], await both.Take(2).ToListAsync());
        using var published = await OcfProgram.RunAsync(90, "event", "publish", "a", "last", "--socket", _local.Socket);
        using var shell = new OcfProgram("event", "read", "a", "b", "--cursor", "c", "--socket", _local.Socket);
        await Polling.UntilAsync(() => shell.HasExited || shell.Output.Contains("last"), "the events are printed", 90);
        Assert.Equal("b 2: \na 3: last\n", shell.Output);
    }

    /// <summary>Events are published while the reader opens one topic after the other.</summary>
    [Fact]
    public async Task A_reader_of_several_topics_has_no_gap_at_its_start()
    {
        string[] names = ["a", "b", "c", "d", "e", "f"];
        var reading = Cluster.Topic("a").ReadAsync(new Subscription { OtherTopics = names }).Take(12).ToListAsync();
        for (var i = 0; !reading.IsCompleted; i++) await Cluster.Topic(i % 2 == 0 ? "a" : "f").PublishAsync($"{i}");
        var read = (await reading).ConvertAll(each => int.Parse(each.Text));
        Assert.Equal(Enumerable.Range(read[0], 12), read);
    }

    [Fact]
    public async Task A_reader_stays_with_its_topic_when_the_name_is_given_to_a_new_one()
    {
        var (named, open) = (Cluster.Topic("t"), await Cluster.Topic("t").OpenAsync());
        await named.PublishAsync("first");
        await using var reader = named.ReadAsync(after: 0).GetAsyncEnumerator();
        Assert.True(await reader.MoveNextAsync());
        await named.UnlinkAsync();
        await named.PublishAsync("new");
        await open.PublishAsync("old");
        Assert.True(await reader.MoveNextAsync());
        Assert.Equal(("old", "new"), (reader.Current.Text, (await named.ReadAsync(after: 0).FirstAsync()).Text));
    }

    /// <summary>The event at which a reader has stopped comes again.</summary>
    [Fact]
    public async Task A_reader_goes_on_at_its_cursor()
    {
        var topic = Cluster.Topic("t");
        foreach (var subject in new[] { "a", "b", "a", "a", "a" })
            await topic.PublishAsync(new NewEvent("") { Subject = subject });
        await topic.ClearAsync(4);
        var wanted = new Subscription { After = 0, Cursor = "c", Subjects = ["a"] };
        Assert.Equal([1UL, 3], await topic.ReadAsync(wanted).Take(2).Select(each => each.Number).ToListAsync());
        var rest = await topic.ReadAsync(wanted).Take(2).ToArrayAsync();
        Assert.Equal([(3UL, 0UL), (5, 1)], rest.Select(each => (each.Number, each.Missed)));
        Assert.Equal(DateTimeOffset.UtcNow, rest[0].At ?? default, TimeSpan.FromMinutes(2));
    }
}
