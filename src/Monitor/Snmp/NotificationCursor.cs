using System.Text;

namespace Ocf.Monitor;

/// <summary>
/// The last notification that the master has taken, for the next run. It is not synced: losing the last writes only
/// repeats notifications.
/// </summary>
internal sealed class NotificationCursor
{
    private readonly string? _path;
    private readonly TextWriter _log;
    private bool _hasFailed;

    /// <param name="position">With <paramref name="since"/>, where to begin if nothing is stored.</param>
    public NotificationCursor(string? directory, long position, long since, TextWriter log)
    {
        (_path, _log) = (directory is null ? null : Path.Combine(directory, "snmp-cursor"), log);
        (Sequence, Position, Since) = Load() ?? (0, position, since);
        Save(Sequence, Position);
    }

    public long Sequence { get; private set; }

    /// <summary>In the feed of changes.</summary>
    public long Position { get; private set; }

    /// <summary>A new feed begins with the node's history, which is not news before this Unix time in ms.</summary>
    public long Since { get; }

    public void Save(long sequence, long position)
    {
        (Sequence, Position) = (sequence, position);
        if (_path is null) return;
        try
        {
            // Overwritten in place with a fixed length, so that a crash leaves no empty file.
            var line = Encoding.ASCII.GetBytes($"{sequence:D19} {position:D19} {Since:D19}\n");
            using var file = File.OpenHandle(_path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
            RandomAccess.Write(file, line, 0);
            RandomAccess.SetLength(file, line.Length);
            _hasFailed = false;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            if (!_hasFailed) _log.WriteLine($"snmp: a restart may repeat or miss notifications: {error.Message}");
            _hasFailed = true;
        }
    }

    private (long, long, long)? Load()
    {
        if (!File.Exists(_path)) return null;
        try
        {
            long[] numbers = [.. File.ReadAllText(_path).Split(' ').Select(long.Parse)];
            return numbers is [>= 0 and < uint.MaxValue and var sequence, >= 0 and var position, var since]
                ? (sequence, position, since)
                : throw new FormatException();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or FormatException
                                          or OverflowException)
        {
            _log.WriteLine($"snmp: {_path} is damaged or unreadable, so notifications are numbered from 1 again");
            return null;
        }
    }
}
