using System.Diagnostics;

internal static class Nodes
{
    public static Cluster At(int number) => new($"n{number}.sock");

    /// <summary>Sends a signal to the first node.</summary>
    public static async Task SignalAsync(string name)
    {
        using var kill = Process.Start("sh", ["-c", $"kill -{name} {Environment.GetCommandLineArgs()[2]}"]);
        await kill.WaitForExitAsync();
        Assert.Equal(0, kill.ExitCode);
    }

    public static Task UntilAsync(CancellationToken token) =>
        Assert.ThrowsAsync<TaskCanceledException>(() => Task.Delay(Timeout.Infinite, token));
}
