namespace Ocf.Sim;

/// <summary>
/// The first trace entry in which two runs differ, with each run's text. A text is empty if that run had already ended.
/// </summary>
public sealed record TraceDifference(long Entry, string Left, string Right);

/// <summary>
/// Finds where two runs diverge. It compares their hash checkpoints, and then repeats both runs while recording the
/// entries between the last common checkpoint and the next one.
/// </summary>
public static class TraceDiff
{
    /// <summary>Returns the first trace entry in which the two runs differ, or null if they are the same.</summary>
    /// <param name="left">
    /// Performs the first run. Its argument records a range of the trace's entries, or is null to record none.
    /// </param>
    /// <param name="right">Performs the second run in the same way.</param>
    public static TraceDifference? Find(Func<ITraceWindow?, RunResult> left, Func<ITraceWindow?, RunResult> right)
    {
        var leftResult = left(null);
        var rightResult = right(null);
        if (leftResult.TraceHash == rightResult.TraceHash) return null;

        var commonCheckpoints = 0;
        var comparableCheckpoints = Math.Min(leftResult.Checkpoints.Count, rightResult.Checkpoints.Count);
        while (commonCheckpoints < comparableCheckpoints
            && leftResult.Checkpoints[commonCheckpoints] == rightResult.Checkpoints[commonCheckpoints])
                commonCheckpoints++;

        // Repeat both runs, and record the entries that follow the last common checkpoint.
        var firstEntry = (long)commonCheckpoints * Trace.CheckpointEvery;
        var leftWindow = new TraceRecorder(firstEntry, Trace.CheckpointEvery);
        var rightWindow = new TraceRecorder(firstEntry, Trace.CheckpointEvery);
        left(leftWindow);
        right(rightWindow);
        var line = 0;
        while (LineOrEmpty(leftWindow, line) != "" && LineOrEmpty(leftWindow, line) == LineOrEmpty(rightWindow, line))
            line++;
        return new TraceDifference(firstEntry + line, LineOrEmpty(leftWindow, line), LineOrEmpty(rightWindow, line));
    }

    private static string LineOrEmpty(TraceRecorder window, int line) =>
        line < window.Lines.Count ? window.Lines[line] : "";
}
