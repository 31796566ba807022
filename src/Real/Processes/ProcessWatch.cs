using System.Globalization;

namespace Ocf.Real;

/// <summary>
/// Waits for the exit of the process that a pid file names (paper 4.4.2). It uses a pidfd, which reports the exit at
/// once and is not confused by a later process with the same id.
/// </summary>
internal sealed class ProcessWatch(string pidFile) : PassiveWatch
{
    protected override void Wait()
    {
        // A daemon may write its file a moment after its agent has ended.
        var pidfd = OpenPidfd();
        while (pidfd < 0 && !IsOver)
        {
            Thread.Sleep(PollMilliseconds);
            pidfd = OpenPidfd();
        }

        // Wait in short polls, so that the loop notices when the watch has been disposed (IsOver).
        while (pidfd >= 0)
        {
            var shouldKeepWaiting = !IsOver && !WaitForExit(pidfd, PollMilliseconds);
            if (shouldKeepWaiting) continue;
            _ = Libc.Close(pidfd);
            // Read the pid file again, because a daemon that hands over to a successor has not failed.
            pidfd = IsOver ? -1 : OpenPidfd();
        }
    }

    /// <summary>
    /// Returns a pidfd for the process in the pid file, or a negative number if the file names no live process.
    /// </summary>
    private int OpenPidfd()
    {
        // The service owns the pid file, so the file is not trusted. The open must not block, in case it is a pipe. It
        // must not follow a link, because opening and closing a watchdog device resets the machine. The read is short,
        // in case the file is endless.
        var file = Libc.Open(pidFile, Libc.ReadOnly | Libc.NonBlocking | Libc.NoFollow | Libc.CloseOnExec);
        if (file < 0) return -1;
        Span<byte> text = stackalloc byte[32];
        var bytesRead = (int)Math.Max(0, Libc.Read(file, text, (nuint)text.Length));
        text = text[..bytesRead];
        _ = Libc.Close(file);
        var lineEnd = text.IndexOf((byte)'\n');
        if (lineEnd >= 0) text = text[..lineEnd];
        var pidfd = int.TryParse(text, CultureInfo.InvariantCulture, out var id)
            ? Libc.OpenProcess(id, flags: 0)
            : -1;
        if (pidfd < 0 || !WaitForExit(pidfd, milliseconds: 0)) return pidfd;
        // The process has already exited.
        _ = Libc.Close(pidfd);
        return -1;
    }

    private static bool WaitForExit(int pidfd, int milliseconds) =>
        Libc.Poll(
            [new Libc.PollEntry { Descriptor = pidfd, RequestedEvents = Libc.Readable }], count: 1, milliseconds) > 0;
}
