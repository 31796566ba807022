using System.Diagnostics;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class ProcessWatchTests
{
    /// <summary>The writer of a pipe notices that the pipe is opened, as a watchdog would.</summary>
    [Theory]
    [InlineData("pipe", true)]
    [InlineData("link", false)]
    public async Task A_pid_file_is_opened_unless_it_is_a_link(string file, bool isOpened)
    {
        using var folder = new TemporaryFolder();
        File.CreateSymbolicLink(folder.At("link"), folder.At("pipe"));
        using var writer = Process.Start("sh", ["-c", "mkfifo \"$0\"; : > \"$0\"", folder.At("pipe")]);
        await Polling.UntilAsync(() => File.Exists(folder.At("pipe")), "the pipe is there");
        using var watch = new ProcessWatch(folder.At(file)).Start(() => { });
        var hasEnded = writer.WaitForExit(TimeSpan.FromSeconds(isOpened ? 60 : 1));
        writer.Kill();
        Assert.Equal(isOpened, hasEnded);
    }
}
