internal static class Senders
{
    public static async Task AMemberSendsFirstAndReadsLater()
    {
        var texts = Enumerable.Range(0, 10_000).Select(number => $"{number}").ToList();
        foreach (var group in await JoinOwnAndSharedAsync())
        {
            foreach (var text in texts) await group.SendAsync(text);
            var messages = group.ReadAsync().OfType<GroupMessage>().Take(texts.Count);
            Assert.Equal(texts, await messages.Select(message => message.Text).ToListAsync());
        }
    }

    public static async Task AMemberThatNeverReadsGoesOnSending()
    {
        foreach (var group in await JoinOwnAndSharedAsync())
        {
            await FloodAsync(group);
            var fault = await Assert.ThrowsAsync<NodeUnavailableException>(group.ReadAsync().CountAsync().AsTask);
            Assert.Contains("did not read", fault.Message);
        }

        var options = new GroupOptions { IsSendOnly = true };
        var idle = await Nodes.At(1).JoinAsync("busy", options);
        await idle.SendAsync("joined");
        await FloodAsync(await Nodes.At(1).JoinAsync("busy", options));
        await idle.SendAsync("still a member");
        await idle.DisposeAsync();
        Assert.Empty(await idle.ReadAsync().ToListAsync());
    }

    private static async Task FloodAsync(Group group)
    {
        var content = new byte[16 << 10];
        for (var i = 0; i < 600; i++) await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => group.SendAsync(content)));
    }

    /// <summary>The ninth group is on a shared connection.</summary>
    private static async Task<Group[]> JoinOwnAndSharedAsync()
    {
        var (cluster, groups) = (Nodes.At(1), new List<Group>());
        while (groups.Count < 9) groups.Add(await cluster.JoinAsync($"g{groups.Count}"));
        return [groups[0], groups[8]];
    }
}
