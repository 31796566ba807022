using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Ocf.Real;

/// <summary>The format of the lines in a node's log.</summary>
public enum LogFormat
{
    Text,
    Json,
}

/// <summary>
/// The log of a node, with one line for each event that an administrator must know of. Callers only enqueue a line, and
/// a dedicated thread writes it: a stalled terminal must neither make a node look dead nor block a pool thread. When
/// the queue is full, lines are dropped and counted.
/// </summary>
internal sealed class NodeLog : IDisposable
{
    private const int MaxQueuedLines = 1024;

    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Whether standard error goes to the journal. <c>JOURNAL_STREAM</c> is inherited, so it counts only if it names
    /// this process's standard error (systemd.exec).
    /// </summary>
    private static readonly bool IsJournal =
        Environment.GetEnvironmentVariable("JOURNAL_STREAM")?.Split(':') is [_, var inode]
        && new FileInfo("/proc/self/fd/2").LinkTarget == $"socket:[{inode}]";

    private readonly Queue<Line> _lines = new();
    private readonly SystemGate _gate = new();
    private readonly Stream _target;
    private readonly LogFormat _format;
    private readonly string _node;
    private readonly Thread _writerThread;
    private bool _isClosed;
    private long _dropped;

    public NodeLog(Stream target, LogFormat format, string node)
    {
        _target = target;
        _format = format;
        _node = node;
        _writerThread = new Thread(RunWriter) { Name = "log", IsBackground = true };
        _writerThread.Start();
    }

    public void Notice(string kind, string text, LogFact? fact = null) => Enqueue("notice", kind, text, fact);

    public void Warning(string kind, string text) => Enqueue("warning", kind, text, fact: null);

    public void Error(string kind, string text) => Enqueue("error", kind, text, fact: null);

    /// <summary>Writes the queued lines, but waits only briefly, in case the reader is gone.</summary>
    public void Dispose()
    {
        using (_gate.Hold())
        {
            _isClosed = true;
            _gate.Pulse();
        }

        _writerThread.Join(CloseTimeout);
    }

    private void Enqueue(string level, string kind, string text, LogFact? fact)
    {
        using var hold = _gate.Hold();
        if (_isClosed) return;
        if (_lines.Count >= MaxQueuedLines) _dropped++;
        else _lines.Enqueue(new Line(DateTimeOffset.UtcNow, level, kind, text, fact));
        _gate.Pulse();
    }

    /// <summary>The loop of the writer thread. It ends when the log is closed and the queue is empty.</summary>
    private void RunWriter()
    {
        while (true)
        {
            Line line;
            long dropped;
            using (_gate.Hold())
            {
                while (_lines.Count == 0 && !_isClosed) _gate.Wait(Timeout.Infinite);
                if (!_lines.TryDequeue(out line)) return;
                dropped = _dropped;
                _dropped = 0;
            }

            if (dropped > 0) Write(line with { Kind = "log", Text = $"{dropped} lines dropped", Fact = null });
            Write(line);
        }
    }

    private void Write(Line line)
    {
        try
        {
            var bytes = _format == LogFormat.Json ? FormatJson(line) : FormatText(line);
            if (IsJournal) bytes = [.. PriorityPrefixOf(line), .. bytes];
            _target.Write(bytes);
            _target.Flush();
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            // The log has no reader any more, or no space; the node goes on.
        }
    }

    /// <summary>
    /// Returns the syslog priority prefix. The journal removes it, and <c>journalctl -p err</c> selects by it.
    /// </summary>
    private static ReadOnlySpan<byte> PriorityPrefixOf(Line line) => line.Level switch
    {
        "error" => "<3>"u8,
        "warning" => "<4>"u8,
        _ => "<5>"u8,
    };

    private byte[] FormatText(Line line)
    {
        var time = line.At.ToString("yyyy-MM-ddTHH:mm:ss.fffZ", CultureInfo.InvariantCulture);
        var text = line.Text.ReplaceLineEndings(" ");
        return Encoding.UTF8.GetBytes($"{time} {_node} {line.Level}: {line.Kind}: {text}\n");
    }

    private byte[] FormatJson(Line line)
    {
        using var bytes = new MemoryStream();
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            json.WriteString("time", line.At);
            json.WriteString("node", _node);
            json.WriteString("level", line.Level);
            json.WriteString("kind", line.Kind);
            json.WriteString("text", line.Text);
            line.Fact?.Write(json);
            json.WriteEndObject();
        }

        bytes.WriteByte((byte)'\n');
        return bytes.ToArray();
    }

    private readonly record struct Line(DateTimeOffset At, string Level, string Kind, string Text, LogFact? Fact);
}
