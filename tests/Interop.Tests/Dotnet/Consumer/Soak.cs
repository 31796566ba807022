/// <summary>The .NET client of the soak in <c>Real.Tests</c>. It takes the folder of the lab, and never ends.</summary>
internal static class Soak
{
    private static readonly string Folder = Environment.GetCommandLineArgs()[2];

    /// <summary>Uses n2, whose daemon lasts, and n3, to which it must connect again and again.</summary>
    public static Task RunAsync() => Task.WhenAny([.. Start("n2"), .. Start("n3")]).Unwrap();

    private static Task[] Start(string node)
    {
        var cluster = new Cluster($"{Folder}/{node}/socket");
        return [RepeatAsync(number => RunRoundAsync(cluster, node, number)), RepeatAsync(_ => WatchAsync(cluster))];
    }

    private static async Task RepeatAsync(Func<int, Task> work)
    {
        for (var number = 0; ; number++)
        {
            try
            {
                await work(number);
            }
            catch (Exception fault) when (fault is NodeUnavailableException or OutcomeUnknownException)
            {
                Console.WriteLine(fault.Message);
            }

            await Task.Delay(200);
        }
    }

    private static async Task WatchAsync(Cluster cluster) => await cluster.State.WatchAsync("soak/").CountAsync();

    /// <summary>Uses a new name wherever it can, because whatever is kept for each name is a leak.</summary>
    private static async Task RunRoundAsync(Cluster cluster, string node, int number)
    {
        var name = $"{node}-{number}";
        await using (await cluster.Locks.AcquireAsync("soak"))
        {
            await cluster.State.SetAsync($"soak/{node}", name);
            Assert.Equal(name, (await cluster.State.GetAsync($"soak/{node}"))?.Value);
        }

        await using (await cluster.Locks.AcquireAsync(name))
            await cluster.State.SetAsync($"soak/expiring/{name}", name, TimeSpan.FromSeconds(5));

        await using (var group = await cluster.JoinAsync(name))
        {
            await group.SendAsync(name);
            Assert.Equal(name, (await group.ReadAsync().OfType<GroupMessage>().FirstAsync()).Text);
        }

        await File.AppendAllTextAsync($"{Folder}/served-dotnet-{node}", $"{number}\n");
    }
}
