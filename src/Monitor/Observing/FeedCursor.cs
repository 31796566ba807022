using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Ocf.Monitor;

/// <summary>How far a sender of numbered messages has come in the feed of changes, for the next run.</summary>
internal sealed class FeedCursor
{
    private readonly string? _path;
    private readonly TextWriter _log;
    private readonly long _since;
    private bool _hasFailed;

    /// <param name="path">Null to keep nothing.</param>
    /// <param name="position">The end of the feed, where it begins if nothing is stored.</param>
    /// <param name="since">If nothing is stored, earlier changes are no news.</param>
    public FeedCursor(string? path, long position, DateTimeOffset since, TextWriter log)
    {
        (_path, _log) = (path, log);
        (Sequence, Position, _since) = Load(position) ?? (0, position, since.ToUnixTimeMilliseconds());
        Save(Sequence, Position);
    }

    /// <summary>The number of the last message.</summary>
    public long Sequence { get; private set; }

    /// <summary>The number of the last change that needs no more message.</summary>
    public long Position { get; private set; }

    /// <summary>A new feed begins with the node's history. A clock that was set back must not hide news.</summary>
    public bool IsNews(FeedEntry entry, DateTimeOffset now) =>
        entry.Change.At >= _since || now.ToUnixTimeMilliseconds() < _since;

    /// <summary>Overwrites in place with a fixed length, so that a crash leaves no empty file.</summary>
    public void Save(long sequence, long position)
    {
        (Sequence, Position) = (sequence, position);
        var line = Encoding.ASCII.GetBytes($"{sequence:D19} {position:D19} {_since:D19}\n");
        Write(FileMode.OpenOrCreate, file =>
        {
            RandomAccess.Write(file, line, 0);
            RandomAccess.SetLength(file, line.Length);
        });
    }

    /// <summary>Without this, a power loss may repeat the last messages.</summary>
    public void Sync() => Write(FileMode.Open, FileSync.Content);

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
            if (!_hasFailed) _log.WriteLine($"a restart may repeat or miss messages: {fault.Message}");
            _hasFailed = true;
        }
    }

    private (long, long, long)? Load(long end)
    {
        if (!File.Exists(_path)) return null;
        try
        {
            long[] numbers = [.. File.ReadAllText(_path).Split(' ').Select(long.Parse)];
            if (numbers is not [>= 0 and < uint.MaxValue and var sequence, >= 0 and var position, var since])
                throw new FormatException();
            if (position <= end) return (sequence, position, since);
            _log.WriteLine($"{_path}: the feed has lost its end, so the number {sequence + 1} is skipped");
            return (sequence + 1, end, new DateTimeOffset(File.GetLastWriteTimeUtc(_path)).ToUnixTimeMilliseconds());
        }
        catch (Exception fault) when (
            fault is IOException or UnauthorizedAccessException or FormatException or OverflowException)
        {
            _log.WriteLine($"{_path} is damaged or unreadable, so messages are numbered from 1 again");
            return null;
        }
    }
}
