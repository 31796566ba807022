using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Ocf.Monitor;

/// <summary>
/// Persists how far a sender of notifications has read the monitor's feed of cluster changes, so that the sender can
/// resume after a restart. The file has one line with three numbers: the number of the last message sent, the position
/// in the feed, and the time before which changes are not reported.
/// </summary>
internal sealed class FeedCursor
{
    private readonly string? _path;
    private readonly TextWriter _log;
    private readonly long _sinceUnixMs;
    private bool _hasLoggedWriteFailure;

    /// <param name="path">The cursor's file; null to persist nothing.</param>
    /// <param name="position">The current end of the feed, where the cursor starts if nothing is stored.</param>
    /// <param name="since">If nothing is stored, changes before this time are not reported.</param>
    public FeedCursor(string? path, long position, DateTimeOffset since, TextWriter log)
    {
        _path = path;
        _log = log;
        (Sequence, Position, _sinceUnixMs) = Load(position) ?? (0, position, since.ToUnixTimeMilliseconds());
        Save(Sequence, Position);
    }

    /// <summary>The number of the last message.</summary>
    public long Sequence { get; private set; }

    /// <summary>The feed position of the last change that has been fully handled.</summary>
    public long Position { get; private set; }

    /// <summary>
    /// Whether an entry should be reported. A new feed begins with the node's earlier changes, so entries from before
    /// the cursor's start time are skipped. If the clock has been set back before that time, everything is reported,
    /// because new changes would otherwise be skipped too.
    /// </summary>
    public bool ShouldReport(FeedEntry entry, DateTimeOffset now) =>
        entry.Change.At >= _sinceUnixMs || now.ToUnixTimeMilliseconds() < _sinceUnixMs;

    /// <summary>
    /// Saves the cursor by overwriting a fixed-length line in place, so that a crash leaves no empty file.
    /// </summary>
    public void Save(long sequence, long position)
    {
        Sequence = sequence;
        Position = position;
        var line = Encoding.ASCII.GetBytes($"{sequence:D19} {position:D19} {_sinceUnixMs:D19}\n");
        Write(FileMode.OpenOrCreate, file =>
        {
            RandomAccess.Write(file, line, 0);
            RandomAccess.SetLength(file, line.Length);
        });
    }

    /// <summary>
    /// Flushes the cursor to disk. Without this, the last messages may be repeated after a power loss.
    /// </summary>
    public void Sync() => Write(FileMode.Open, FileSync.SyncFile);

    private void Write(FileMode mode, Action<SafeFileHandle> write)
    {
        if (_path is null) return;
        try
        {
            using var file = File.OpenHandle(_path, mode, FileAccess.Write, FileShare.ReadWrite);
            write(file);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            if (!_hasLoggedWriteFailure) _log.WriteLine($"a restart may repeat or miss messages: {fault.Message}");
            _hasLoggedWriteFailure = true;
        }
    }

    /// <summary>
    /// Returns the stored message number, position and start time, or null if there is no usable file.
    /// <paramref name="feedEnd"/> is the current end of the feed.
    /// </summary>
    private (long, long, long)? Load(long feedEnd)
    {
        if (!File.Exists(_path)) return null;
        try
        {
            long[] numbers = [.. File.ReadAllText(_path).Split(' ').Select(long.Parse)];
            if (numbers is not [var sequence, var position, var since]) throw new FormatException();
            if (sequence < 0 || sequence >= uint.MaxValue || position < 0) throw new FormatException();
            if (position <= feedEnd) return (sequence, position, since);

            // The stored position lies beyond the feed, so the feed has lost its last entries. Skip one message number,
            // which leaves a visible gap, and report only changes that are newer than the last save.
            _log.WriteLine($"{_path}: the feed has lost its end, so the number {sequence + 1} is skipped");
            var lastSavedAt = new DateTimeOffset(File.GetLastWriteTimeUtc(_path));
            return (sequence + 1, feedEnd, lastSavedAt.ToUnixTimeMilliseconds());
        }
        catch (Exception fault) when (
            fault is IOException or UnauthorizedAccessException or FormatException or OverflowException)
        {
            _log.WriteLine($"{_path} is damaged or unreadable, so messages are numbered from 1 again");
            return null;
        }
    }
}
