using System.Diagnostics;

namespace Ocf.Cli;

/// <summary>
/// Shows the progress of a long command on standard error, so that it never mixes with the data. On a terminal one line
/// is redrawn. A file gets a new line from time to time.
/// </summary>
internal sealed class ProgressLine(Terminal terminal, long total) : IDisposable
{
    private const int BarWidth = 30;
    private const int FailuresNamed = 200;
    private const int MaxLineLength = 79;

    private static readonly TimeSpan Refresh = TimeSpan.FromMilliseconds(100);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Lock _lock = new();

    /// <summary>On a terminal, the earliest time of the next redraw. In a file, the time of the last line.</summary>
    private TimeSpan _next;

    private long _done;
    private int _width;
    private long _failures;

    /// <summary>Records that <c>count</c> more items are done. Any thread may call it.</summary>
    public void Advance(string what, long count = 1)
    {
        lock (_lock)
        {
            _done += count;
            if (terminal.ErrorIsLive) Redraw(what);
            else if (terminal.ProgressLogInterval is { } every) Log(what, every);
        }
    }

    /// <summary>
    /// Reports a failed run on a line that is not overwritten. Does nothing if there is only one run, or if progress is
    /// not shown.
    /// </summary>
    public void NoteFailure(string text)
    {
        lock (_lock)
        {
            if (total == 1) return;
            var showsProgress = terminal.ErrorIsLive || terminal.ProgressLogInterval is not null;
            if (!showsProgress) return;
            _failures++;
            // The first failure beyond the limit prints a notice, and later ones print nothing.
            if (_failures > FailuresNamed + 1) return;
            Clear();
            terminal.Error.WriteLine(_failures > FailuresNamed ? "further failures are named at the end" : text);
            terminal.Error.Flush();
        }
    }

    /// <summary>Erases the progress line.</summary>
    public void Dispose()
    {
        lock (_lock) Clear();
    }

    public static string Line(long done, long total, string what)
    {
        var full = (int)(BarWidth * done / Math.Max(1, total));
        var text = $"[{new string('#', full)}{new string('.', BarWidth - full)}] {done}/{total} {what}";
        return text.Length <= MaxLineLength ? text : text[..MaxLineLength];
    }

    private void Redraw(string what)
    {
        if (_clock.Elapsed < _next && _done < total) return;
        _next = _clock.Elapsed + Refresh;
        Draw(Line(_done, total, what));
    }

    private void Log(string what, TimeSpan every)
    {
        var now = _clock.Elapsed;
        if (now < _next + every) return;
        _next = now;
        var left = now * ((total - _done) / (double)Math.Max(1, _done));
        terminal.Error.WriteLine(
            $"{100 * _done / Math.Max(1, total)} % ({_done}/{total}) after {Words.Span(now)}, about "
            + $"{Words.Span(left)} left: {what}");
        terminal.Error.Flush();
    }

    private void Clear()
    {
        if (_width == 0) return;
        Draw("");
        terminal.Error.Write('\r');
        _width = 0;
        _next = TimeSpan.Zero;
    }

    private void Draw(string text)
    {
        terminal.Error.Write("\r" + text.PadRight(_width));
        terminal.Error.Flush();
        _width = Math.Max(_width, text.Length);
    }
}
