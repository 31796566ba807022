using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Time.Testing;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Monitor;
using Ocf.Monitoring;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>The snapshot and the feed of a monitor, on real nodes.</summary>
public sealed class ObserverTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly LocalNode _local = new();
    private readonly CancellationTokenSource _end = new();

    public void Dispose()
    {
        _end.Cancel();
        _end.Dispose();
        _local.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_user_that_may_only_read_gets_every_table()
    {
        var cluster = new Cluster(_local.Start().Socket);
        await using var space = await cluster.Locks.OpenSpaceAsync("files");
        var held = await space.AcquireAsync("a");
        var waiting = space.AcquireAsync("a");
        await using var group = await cluster.JoinAsync("workers");
        await cluster.State.SetAsync("key", "value");
        await cluster.State.SetAsync($"{TransactionEntries.CommitPrefix}db/ocf-c-7/1", "2020-01-01T00:00:00Z a client");
        await using var monitor = new RunningObserver(ServeReaders(_local.Node));
        Assert.Equal(1, (await monitor.NextAsync(ChangeKind.GroupChanged, "workers")).Count);
        Assert.Equal("7", (await monitor.NextAsync(ChangeKind.TransactionAged)).Subject);
        var snapshot = await monitor.UntilAsync(now => now.Inventory?.Lockspaces is [_, { Waiting: 1 }]);
        var inventory = snapshot.Inventory!;
        Assert.Equal([new("", 0, 0, 0), new("files", 1, 1, 1)], inventory.Lockspaces);
        Assert.Equal(Environment.ProcessId, inventory.Groups.Single().Members.Single().ProcessId);
        Assert.Equal((snapshot.Status.View, true), (inventory.Views[^1].Id, snapshot.Quorum?.IsQuorate));
        Assert.True(inventory is { InDoubt: [{ AgeSeconds: > 60 }], Sync: { Count: > 0, Sum.Ticks: > 0 } });
        Assert.True(snapshot.Counters is { InDoubt: 1, StateBytes: > 0, OldestInDoubtSeconds: > 60 });
        Assert.Contains(new EventCount(ChangeKind.TransactionAged, 1), inventory.Events);
        Assert.DoesNotContain(inventory.Components, each => each.IsPlugin);
        await held.DisposeAsync();
        await (await waiting).DisposeAsync();
        await space.ReleaseAsync();
        await monitor.UntilAsync(now => now.Inventory?.Lockspaces is [{ Name: "" }]);
    }

    [Fact]
    public async Task Only_an_administrator_sees_attributes()
    {
        var cluster = new Cluster(_local.Start().Socket);
        await using var administrator = new RunningObserver(_local.Socket);
        await using var reader = new RunningObserver(ServeReaders(_local.Node));
        await cluster.State.SetAsync("current", "");
        await cluster.CallAsync<AttributeSet>(
            new SetAttribute(new(AttributeName.Permanent, "only", "key"), "secret", TimeSpan.Zero), default);
        var change = await administrator.NextAsync(ChangeKind.AttributeChanged);
        Assert.Equal(("attribute key of only was set", "secret"), (change.Text, change.Value));
        await using var later = await cluster.JoinAsync("later");
        await reader.NextAsync(ChangeKind.GroupChanged);
        Assert.Empty(reader.Of(ChangeKind.AttributeChanged).Concat(reader.Of(ChangeKind.Gap)));
    }

    [Fact]
    public async Task A_monitor_that_starts_late_on_a_node_without_quorum_gets_a_flap_and_the_loss()
    {
        using var cluster = new LoopbackCluster(2, IPAddress.Loopback);
        cluster.Start(0);
        for (var round = 0; round < 2; round++)
        {
            cluster.Start(1);
            await cluster.AgreeOnAsync(0, 1);
            cluster.Crash(1);
            await cluster.AgreeOnAsync(0);
        }

        await using var monitor = new RunningObserver(ServeReaders(cluster[0]));
        for (var round = 0; round < 2; round++)
        {
            await monitor.NextAsync(ChangeKind.NodeJoined, "n1");
            await monitor.NextAsync(ChangeKind.QuorumGained);
            Assert.Equal(1, (await monitor.NextAsync(ChangeKind.NodeLeft, "n1 is lost")).NodeNumber);
            Assert.False((await monitor.NextAsync(ChangeKind.QuorumLost)).IsQuorate);
        }

        var asked = monitor.Observer.GetAsync(default);
        await cluster.UntilAsync(() => asked.IsCompleted, "the snapshot");
        Assert.True(await asked is { IsAnswering: true, Quorum.IsQuorate: false, Peers: [{ IsWell: false }] });
    }

    [Fact]
    public async Task A_resource_that_fails_and_recovers_gives_each_state_and_each_new_result()
    {
        var file = _folder.At("running");
        Executable.Write(
            _folder.At("resource.d/test/File"),
            $"#!/bin/sh\ncase $1 in start) touch {file};; stop) rm -f {file};; *) [ -e {file} ] || exit 7;; esac");
        var (interval, limit) = (TimeSpan.FromMilliseconds(50), Polling.Limit);
        var web = new Resource(0, "web", "ocf:test:File", [], interval, limit, limit, limit, 0, TimeSpan.Zero);
        var cluster = new ClusterConfiguration(
            "c", [new NodeConfiguration("n")], new QuorumOptions(), TimingOptions.Default,
            ClusterProperties.Default with { FencingEnabled = false }, [], [new(0, "web", [web], [0], 0, true)]);
        var key = ClusterKey.FromSecret(new byte[32], "c");
        using var node = new RealNode(
            cluster, new NodeId(0), new(_folder.At("n"), LoopbackCluster.AnyPort, key) { AgentRoot = _folder.At("") });
        node.Start();
        await using var monitor = new RunningObserver(ServeReaders(node));
        await monitor.NextAsync(ChangeKind.OperationEnded, "monitor succeeded");
        var snapshot = await monitor.UntilAsync(now => now.Actions.Count > 0);
        Assert.Equal("no free node has a better score", snapshot.Actions[0].Reason);
        Assert.Empty(snapshot.Reasons);
        Assert.Equal("runs it", (await monitor.Observer.ExplainAsync("web", default)).Single().Text);
        File.Delete(file);
        await monitor.NextAsync(ChangeKind.OperationEnded, "monitor succeeded");
        Assert.Equal(
            "starting 0, started 0, failed 1, stopping 1, stopped 1, starting 1, started 1",
            string.Join(", ", monitor.Of(ChangeKind.ResourceChanged).Select(each => $"{each.State} {each.Count}")));
        var results =
            from change in monitor.Of(ChangeKind.OperationEnded)
            let result = change.Operation!
            select $"{result.Action.Word()}_{result.Interval.Milliseconds} {result.ExitCode}/{result.ExpectedExitCode}";
        Assert.Equal(
            "start_0 0/0, monitor_50 0/0, monitor_50 7/0, stop_0 0/0, start_0 0/0, monitor_50 0/0",
            string.Join(", ", results));
    }

    [Fact, Slow]
    public async Task A_health_check_reads_only_what_it_names_and_answers_as_the_whole_status_would()
    {
        using var cluster = StartResourcesOfEachKind();
        string[] names = ["single", "twice", "pair", "b", "db", "both", "web", "ip", "ip-1", "box", "app-0", "é", ""];
        string[] ids = [.. names, .. names.Select(name => $"{name}-clone"), new('x', 64)];
        for (var node = 0; node < 2; node++)
        {
            await using var monitor = new RunningObserver(ServeReaders(cluster[node], $"{node}.sock"));
            var whole =
                await monitor.UntilAsync(now => now.Status.IsSettled && now.Status["db"].CompetingInstances.Any()
                && now.Status.Resources.All(each => each.RunsOn.Count() >= (each.Id is "db" or "web" ? 2 : 1)));
            var local = (await monitor.Observer.GetHealthAsync("web", default)).Status;
            Assert.Equal([$"n{node}"], Assert.Single(local.Resources).RunsOn); // No other member was asked.
            Assert.Contains("too many", HealthRoutes.Evaluate(whole, "running", "twice").Item2);
            Assert.Equal(200, HealthRoutes.Evaluate(whole, "promoted", "both").Item1);
            var client = new Cluster(_folder.At($"{node}.sock"));
            foreach (var id in ids)
            {
                var part = await SnapshotReader.ReadHealthAsync(client, new HashSet<string> { id }, default);
                Assert.InRange(part.Status.Resources.Count, 0, 2);
                Assert.Equal(Answers(whole, id), Answers(part, id));
            }

            string[] tooMany =
                [.. Enumerable.Range(0, RecentHealthCheckIds.Capacity).Select(i => $"unknown{i}"), "app-1"];
            foreach (var together in new[] { ids, tooMany })
                await Task.WhenAll(together.Select(async id =>
                    Assert.Equal(Answers(whole, id), Answers(await monitor.Observer.GetHealthAsync(id, default), id))));
        }

        static IEnumerable<(int, string)> Answers(Snapshot snapshot, string id) =>
            new[] { "running", "promoted", "unpromoted" }.Select(role => HealthRoutes.Evaluate(snapshot, role, id));
    }

    [Fact]
    public async Task A_frozen_or_crashed_node_is_reported_and_its_last_snapshot_is_stale()
    {
        await using var monitor = new RunningObserver(_local.Start().Socket, timeout: TimeSpan.FromSeconds(2));
        await monitor.NextAsync(ChangeKind.QuorumGained);
        await monitor.UntilAsync(now => now is { IsAnswering: true, Status.IsQuorate: true });
        var thaw = new TaskCompletionSource();
        _local.Node.Pump.PostCall(() => thaw.Task.Wait(Polling.Limit));
        Assert.Equal("only", (await monitor.NextAsync(ChangeKind.NodeUnresponsive, "silent")).Node);
        await monitor.UntilAsync(now => now is { IsAnswering: false, Status.IsQuorate: true, Age.TotalSeconds: > 2 });
        thaw.SetResult();
        await monitor.NextAsync(ChangeKind.NodeResponsive);
        _local.Crash();
        await monitor.NextAsync(ChangeKind.NodeUnresponsive);
        Assert.Empty(monitor.Of(ChangeKind.Gap));
        _local.Start();
        await monitor.NextAsync(ChangeKind.Gap, "has restarted");
        await monitor.NextAsync(ChangeKind.QuorumGained);
        await monitor.UntilAsync(now => now.IsAnswering);
    }

    [Fact]
    public async Task A_node_that_has_yet_to_start_is_reported_only_after_a_minute()
    {
        var time = new FakeTimeProvider();
        var observer = new ClusterObserver(new Cluster(_local.Socket) { Time = time }, null, TextWriter.Null);
        _ = observer.RunAsync(_end.Token);
        Assert.Contains("the socket does not exist", (await observer.GetAsync(default)).Problem);
        var first = observer.FollowAsync(0, _end.Token).FirstAsync().AsTask();
        await Polling.UntilAsync(
            () =>
            {
                time.Advance(TimeSpan.FromSeconds(2));
                return first.IsCompleted;
            },
            "the first change");
        Assert.Equal(ChangeKind.NodeUnresponsive, (await first).Change.Kind);
        Assert.True((await first).Time >= time.Start.AddMinutes(1));
    }

    [Fact]
    public async Task A_restarted_monitor_goes_on_with_what_it_has_missed()
    {
        var cluster = new Cluster(_local.Start().Socket);
        var first = new RunningObserver(_local.Socket, _folder.At("state"));
        await using (first) await first.NextAsync(ChangeKind.QuorumGained);
        await using var group = await cluster.JoinAsync("meanwhile");
        await using var second = new RunningObserver(_local.Socket, _folder.At("state"));
        await second.NextAsync(ChangeKind.GroupChanged);
        Assert.Equal(first.Seen, second.Seen.Take(first.Seen.Count));
        Assert.All(second.Seen, each => Assert.Equal(each.Sequence, each.Change.NodeSequence));
    }

    [Fact]
    public async Task A_frozen_monitor_holds_up_nothing_and_learns_what_it_has_lost()
    {
        var cluster = new Cluster(_local.Start().Socket);
        using var frozen = await _local.ConnectWithAsync(ClientAccess.Read);
        await frozen.AskAsync(1, new WatchChanges(0, 0));
        var first = Assert.IsType<ChangeBatch>((await frozen.ReceiveAsync())?.Answer);

        // A client does not wait for its join, and a busy node turns away connections when hundreds are unread.
        for (var i = 0; i < ChangeHistory.Capacity / 2 + 100; i++)
        {
            await using var group = await cluster.JoinAsync($"g{i}");
            await group.ReadAsync().FirstAsync();
        }

        // A client does not wait for its leave.
        var next = first;
        await Polling.UntilAsync(async () => (next = await ResumeAsync()).Missed >= 100, "the history has overflowed");
        ClientTold? told;
        do told = await frozen.ReceiveAsync();
        while (told is { Status: ClientStatus.Answered });
        Assert.True(told is null or { Status: ClientStatus.Lost });
        Assert.InRange(next.Missed, 100, 300);
        Assert.Equal(first.Last + next.Missed + 1, next.Changes[0].NodeSequence);

        async Task<ChangeBatch> ResumeAsync()
        {
            using var again = await _local.ConnectAsync();
            await again.AskAsync(1, new WatchChanges(first.Incarnation, first.Last));
            return Assert.IsType<ChangeBatch>((await again.ReceiveAsync())?.Answer);
        }
    }

    /// <summary>Both nodes find <c>twice</c> running and <c>both</c> promoted, and leave them so.</summary>
    private LoopbackCluster StartResourcesOfEachKind()
    {
        Executable.Write(_folder.At("resource.d/t/File"), $"""
            #!/bin/sh
            file={_folder.At("state")}-$OCF_RESOURCE_INSTANCE-$OCF_RESKEY_CRM_meta_on_node
            case $1:$OCF_RESOURCE_INSTANCE in
                monitor:twice) ;;
                monitor:both*) exit 8 ;;
                monitor:*) exit $(cat $file || echo 7) ;;
                start:*) echo 0 > $file ;;
                promote:*) echo 8 > $file ;;
            esac
            """);
        var read = ClusterFileReader.Read("""
            name: c
            key-file: k
            nodes: {n0: {address: 10.0.0.1}, n1: {address: 10.0.0.2}}
            resources:
              - {id: single, agent: &file "ocf:t:File"}
              - {id: twice, agent: *file, meta: {multiple-active: block}}
              - {id: pair, group: [{id: a, agent: *file}, {id: b, agent: *file}]}
              - {id: db, agent: *file, clone: {promotable: true}}
              - {id: both, agent: *file, clone: {promotable: true, promoted-max: 2}}
              - {id: web, agent: *file, clone: {}}
              - {id: ip, agent: *file, clone: {globally-unique: true}}
              - {id: box-clone, bundle: {replicas: 2}, group: [{id: app, agent: *file}]}
            constraints:
              - {location: promoted db on n1, score: 100}
              - {location: promoted both on n0, score: 100}
              - {location: promoted both on n1, score: 100}
            """u8, "");
        var file = Assert.IsType<ClusterFile>(read.Value).Cluster;
        var cluster = new LoopbackCluster(2, IPAddress.Loopback) { HasRealClock = true, AgentRoot = _folder.At("") };
        for (var node = 0; node < 2; node++)
            cluster.Start(node, change: usual => usual with
            {
                Groups = file.Groups, Locations = file.Locations,
                Timing = usual.Timing with { Token = TimeSpan.FromSeconds(10) },
            });
        return cluster;
    }

    /// <returns>A socket of that node on which every client has only the right to read.</returns>
    private string ServeReaders(RealNode node, string name = "reader.sock")
    {
        var (path, end) = (_folder.At(name), _end.Token);
        _ = AcceptAsync();
        return path;

        async Task AcceptAsync()
        {
            using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            listener.Bind(new UnixDomainSocketEndPoint(path));
            listener.Listen();
            while (true) _ = ServeAsync(await listener.AcceptAsync(end));
        }

        async Task ServeAsync(Socket client)
        {
            using (client) await node.Clients.ServeAsync(client, ClientAccess.Read, _ => { }, end);
        }
    }
}
