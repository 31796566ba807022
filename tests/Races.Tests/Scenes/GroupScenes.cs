using Ocf.Client;

namespace Ocf.Tests;

/// <summary>Groups, queues and barriers: each call ends, and nothing is delivered twice.</summary>
internal static class GroupScenes
{
    private const string Name = "team";

    public static Scene[] All =>
    [
        new("group: send against leave and loss", SendAgainstLeaveAsync, "sent", "lost"),
        new("group: two disposals", TwoDisposalsAsync),
        new("group: cancel against join on a shared line", CancelAgainstJoinAsync, "joined", "cancelled"),
        new("queue: cancel against delivery", CancelAgainstDeliveryAsync, "taken", "cancelled"),
        new("queue: take against leave and loss", TakeAgainstLossAsync),
        new("barrier: cancel against release", CancelAgainstReleaseAsync, "passed", "withdrawn"),
    ];

    private static async Task SendAgainstLeaveAsync(Stage stage)
    {
        var (group, heard) = (await stage.NewClient().JoinAsync(Name), new List<byte>());
        await stage.Together(
            () => SendAsync(1),
            stage.Sometime(() => SendAsync(2)),
            stage.Choose(2) == 0 ? stage.LosesNode() : () => Task.CompletedTask,
            stage.Sometime(async () => await group.DisposeAsync()),
            async () =>
            {
                try
                {
                    await foreach (var happened in group.ReadAsync())
                        if (happened is GroupMessage message)
                            heard.Add(message.Content.Span[0]);
                }
                catch (NodeUnavailableException)
                {
                    // The loss came before the disposal.
                }
            });
        stage.Check(heard.Distinct().Count() == heard.Count, "a message was delivered twice");

        async Task SendAsync(byte content)
        {
            try
            {
                await group.SendAsync(new[] { content });
                stage.Saw("sent");
            }
            catch (NodeUnavailableException)
            {
                stage.Saw("lost");
            }
        }
    }

    private static async Task TwoDisposalsAsync(Stage stage)
    {
        var group = await stage.NewClient().JoinAsync(Name);
        await stage.Together(async () => await group.DisposeAsync(), async () => await group.DisposeAsync());
    }

    private static async Task CancelAgainstJoinAsync(Stage stage)
    {
        var (cluster, cancel, others) = (stage.NewClient(), new CancellationTokenSource(), new List<Group>());
        while (others.Count <= GroupConnectionPool.MaxUnshared) others.Add(await cluster.JoinAsync("others"));
        await stage.Together(
            stage.Cancels(cancel),
            () => others[^1].SendAsync("on the same line"),
            async () =>
            {
                try
                {
                    await (await cluster.JoinAsync(Name, "", cancel.Token)).DisposeAsync();
                    stage.Saw("joined");
                }
                catch (OperationCanceledException)
                {
                    stage.Saw("cancelled");
                }
            });
        await Task.Delay(100);
        stage.Check(await cluster.ListMembersAsync(Name) is [], "a place in the group has leaked");
        foreach (var group in others) await group.DisposeAsync();
    }

    private static async Task CancelAgainstDeliveryAsync(Stage stage)
    {
        var (queue, cancel) = (stage.NewClient().Queue(Name), new CancellationTokenSource());
        await using var worker = await queue.JoinAsync();
        await queue.PutAsync("first");
        await stage.Together(
            stage.Cancels(cancel),
            async () =>
            {
                var taking = worker.TakeAsync(cancel.Token);
                await ((Task)taking).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                stage.Saw(taking.IsCanceled ? "cancelled" : "taken");
                var message = await (taking.IsCanceled ? worker.TakeAsync() : taking);
                await worker.FinishAsync(message);
            });
        await queue.PutAsync("second");
        stage.Check((await worker.TakeAsync()).Text == "second", "a finished message was delivered again");
    }

    private static async Task TakeAgainstLossAsync(Stage stage)
    {
        var worker = await stage.NewClient().Queue(Name).JoinAsync();
        await stage.Together(
            stage.LosesNode(),
            stage.Choose(2) == 0 ? stage.Sometime(async () => await worker.DisposeAsync()) : () => Task.CompletedTask,
            stage.Sometime(async () =>
            {
                var taking = (Task)worker.TakeAsync();
                await taking.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                var fault = taking.Exception?.InnerException;
                stage.Check(fault is OutcomeUnknownException or ObjectDisposedException, $"the take ends by {fault}");
            }));
        await worker.DisposeAsync();
    }

    private static async Task CancelAgainstReleaseAsync(Stage stage)
    {
        var (cluster, options) = (stage.NewClient(), new BarrierOptions { Parties = 2 });
        await using var hasty = await cluster.JoinBarrierAsync(Name, options);
        await using var patient = await cluster.JoinBarrierAsync(Name, options);
        var (cancel, passes) = (new CancellationTokenSource(), new List<BarrierPass>());
        await stage.Together(
            stage.Cancels(cancel),
            stage.Sometime(async () => passes.Add(await patient.EnterAsync())),
            async () =>
            {
                try
                {
                    passes.Add(await hasty.EnterAsync("", cancel.Token));
                    stage.Saw("passed");
                }
                catch (OperationCanceledException)
                {
                    await Task.Delay(100);
                    stage.Check(passes.Count == 0, "a party has passed with one that withdrew");
                    stage.Saw("withdrawn");
                    passes.Add(await hasty.EnterAsync());
                }
            });
        stage.Check(passes[0].Generation == passes[1].Generation, "the parties have passed in different generations");
    }
}
