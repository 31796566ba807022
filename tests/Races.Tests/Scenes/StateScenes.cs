using Ocf.Client;

namespace Ocf.Tests;

/// <summary>The replicated state, its watches and elections: each change happens once, and no lead leaks.</summary>
internal static class StateScenes
{
    private const string Key = "count", Election = "boss", Leader = "elections/boss";

    private static readonly TimeSpan Lease = TimeSpan.FromMilliseconds(400);

    public static Scene[] All =>
    [
        new("state: reconnect against retry", ReconnectAgainstRetryAsync),
        new("state: cancel against change", CancelAgainstChangeAsync, "done", "cancelled and done", "cancelled"),
        new("state: watch against loss", WatchAgainstLossAsync),
        new("quorum: cancel against work", CancelAgainstWorkAsync, "worked", "never began"),
        new("election: cancel against lead", CancelAgainstLeadAsync, "leads", "cancelled"),
        new("election: two disposals", TwoDisposalsAsync),
        new("election: lease against loss", LeaseAgainstLossAsync),
    ];

    private static async Task ReconnectAgainstRetryAsync(Stage stage)
    {
        var (state, sums) = (stage.NewClient().State, new List<long>());

        // The second change leaves an idle session and an idle connection.
        for (var i = stage.Choose(3); i > 0; i--) await AddAsync();
        await stage.Together(AddAsync, AddAsync, stage.LosesNode());
        var sum = (await state.GetAsync(Key))?.Integer;
        stage.Check(sum <= sums.Count, "a change was made twice");
        stage.Check(sum == sums.Count && sums.Distinct().Count() == sum, "a confirmed change was not made");

        async Task AddAsync() => sums.Add(await state.AddAsync(Key));
    }

    private static async Task CancelAgainstChangeAsync(Stage stage)
    {
        var (state, cancel, isDone) = (stage.NewClient().State, new CancellationTokenSource(), false);
        for (var i = stage.Choose(3); i > 0; i--) await state.AddAsync("other");
        await stage.Together(
            stage.Cancels(cancel),
            async () =>
            {
                var adding = (Task)state.AddAsync(Key, 1, cancel.Token);
                await adding.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (!adding.IsCanceled) await adding;
                isDone = !adding.IsCanceled;

                // Neither the session nor the answer of the cancelled change may pass for those of this one.
                stage.Check(await state.AddAsync(Key, 10) >= 10, "a change got the answer of another");
            });
        await Task.Delay(50);
        var sum = (await state.GetAsync(Key))?.Integer;
        stage.Check(sum == 11 || sum == 10 && !isDone, $"the sum is {sum}");
        stage.Saw(isDone ? "done" : sum == 11 ? "cancelled and done" : "cancelled");
    }

    private static async Task WatchAgainstLossAsync(Stage stage)
    {
        var state = stage.NewClient().State;
        var revision = await state.SetAsync(Key, 0);
        await stage.Together(
            stage.LosesNode(),
            async () =>
            {
                await state.AddAsync(Key);
                await state.AddAsync(Key);
            },
            async () =>
            {
                var seen = 0L;
                await foreach (var update in state.WatchAsync(Key, revision, resynchronise: true))
                {
                    if (update.IsWhole) seen = update.Entries[0].Integer ?? 0;
                    else
                        foreach (var entry in update.Entries)
                            stage.Check(entry.Integer == ++seen, "a watch has a gap or a repetition");
                    if (seen == 2) break;
                }
            });
    }

    private static async Task CancelAgainstWorkAsync(Stage stage)
    {
        var (cancel, working, hasWorked) = (new CancellationTokenSource(), 0, false);
        await stage.Together(RunAsync, stage.Cancels(cancel), stage.LosesNode());

        async Task RunAsync()
        {
            var running = stage.NewClient().WhileQuorateAsync(WorkAsync, cancel.Token);
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!running.IsCanceled) await running;
            stage.Check(working == 0, "the work outlives its call");
            stage.Saw(hasWorked ? "worked" : "never began");
        }

        async Task WorkAsync(CancellationToken stop)
        {
            stage.Check(++working == 1, "the work runs twice");
            hasWorked = true;
            await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            working--;
            stop.ThrowIfCancellationRequested();
        }
    }

    private static async Task CancelAgainstLeadAsync(Stage stage)
    {
        var (cluster, cancel, hasLease) = (stage.NewClient(), new CancellationTokenSource(), stage.Choose(2) == 0);
        var first = stage.Choose(2) == 0 ? await cluster.LeadAsync(Election) : null;
        await stage.Together(
            stage.Sometime(async () => await (first?.DisposeAsync() ?? default)),
            stage.Cancels(cancel),
            async () =>
            {
                try
                {
                    await using var lead = await (hasLease
                        ? cluster.LeadAsync(Election, Lease, "", cancel.Token)
                        : cluster.LeadAsync(Election, "", cancel.Token));
                    stage.Check(first?.Lost.IsCancellationRequested != false, "two clients lead");
                    stage.Saw("leads");
                }
                catch (OperationCanceledException)
                {
                    stage.Saw("cancelled");
                }
            });
        await (await cluster.LeadAsync(Election)).DisposeAsync();
    }

    private static async Task TwoDisposalsAsync(Stage stage)
    {
        var cluster = stage.NewClient();
        var lead = await (stage.Choose(2) == 0 ? cluster.LeadAsync(Election) : cluster.LeadAsync(Election, Lease));
        await stage.Together(DisposeAsync, stage.Sometime(DisposeAsync));

        async Task DisposeAsync()
        {
            await lead.DisposeAsync();
            stage.Check(await cluster.State.GetAsync(Leader) is null, "the lead is held after its disposal");
        }
    }

    /// <summary>The loss and the disposal meet the first renewal.</summary>
    private static async Task LeaseAgainstLossAsync(Stage stage)
    {
        var cluster = stage.NewClient();
        var lead = await cluster.LeadAsync(Election, Lease);
        await Task.Delay(Lease / 4);
        await stage.Together(
            stage.LosesNode(),
            stage.Sometime(async () => await lead.DisposeAsync()),
            async () =>
            {
                await using var next = await cluster.LeadAsync(Election, Lease);
                stage.Check(next.Token > lead.Token, "the token has not grown");
            });
    }
}
