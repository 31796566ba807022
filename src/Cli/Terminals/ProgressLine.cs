using System.Diagnostics;

namespace Ocf.Cli;

/// <summary>
/// Shows the progress of a long command on standard error, so that it never mixes with the data. On a terminal one line
/// is redrawn. A file gets a new line from time to time.
/// </summary>
internal sealed class ProgressLine(Terminal terminal, long total) : IDisposable
{
    private const int BarWidth = 30;
    private const int MaxFailuresShown = 200;
    private const int MaxLineLength = 79;

    private static readonly TimeSpan RedrawInterval = TimeSpan.FromMilliseconds(100);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Lock _lock = new();

    /// <summary>On a terminal, the earliest time of the next redraw. In a file, the time of the last line.</summary>
    private TimeSpan _throttleTime;

    private long _done;
    private int _drawnWidth;
    private long _failureCount;

    /// <summary>Records that <c>count</c> more items are done. Any thread may call it.</summary>
    public void Advance(string label, long count = 1)
    {
        lock (_lock)
        {
            _done += count;
            if (terminal.IsErrorInteractive) Redraw(label);
            else if (terminal.ProgressLogInterval is { } interval) Log(label, interval);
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
            var showsProgress = terminal.IsErrorInteractive || terminal.ProgressLogInterval is not null;
            if (!showsProgress) return;
            _failureCount++;
            // The first failure beyond the limit prints a notice, and later ones print nothing.
            if (_failureCount > MaxFailuresShown + 1) return;
            Clear();
            terminal.Error.WriteLine(_failureCount > MaxFailuresShown ? "further failures are named at the end" : text);
            terminal.Error.Flush();
        }
    }

    /// <summary>Erases the progress line.</summary>
    public void Dispose()
    {
        lock (_lock) Clear();
    }

    public static string FormatLine(long done, long total, string label)
    {
        var filledWidth = (int)(BarWidth * done / Math.Max(1, total));
        var text = $"[{new string('#', filledWidth)}{new string('.', BarWidth - filledWidth)}] {done}/{total} {label}";
        return text.Length <= MaxLineLength ? text : text[..MaxLineLength];
    }

    private void Redraw(string label)
    {
        if (_clock.Elapsed < _throttleTime && _done < total) return;
        _throttleTime = _clock.Elapsed + RedrawInterval;
        Draw(FormatLine(_done, total, label));
    }

    private void Log(string label, TimeSpan interval)
    {
        var now = _clock.Elapsed;
        if (now < _throttleTime + interval) return;
        _throttleTime = now;
        var remainingTime = now * ((total - _done) / (double)Math.Max(1, _done));
        terminal.Error.WriteLine(
            $"{100 * _done / Math.Max(1, total)} % ({_done}/{total}) after {HumanFormat.Duration(now)}, about "
            + $"{HumanFormat.Duration(remainingTime)} left: {label}");
        terminal.Error.Flush();
    }

    private void Clear()
    {
        if (_drawnWidth == 0) return;
        Draw("");
        terminal.Error.Write('\r');
        _drawnWidth = 0;
        _throttleTime = TimeSpan.Zero;
    }

    private void Draw(string text)
    {
        terminal.Error.Write("\r" + text.PadRight(_drawnWidth));
        terminal.Error.Flush();
        _drawnWidth = Math.Max(_drawnWidth, text.Length);
    }
}
