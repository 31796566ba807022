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
    /// <param name="left">Makes one run, with this window on its trace.</param>
    /// <param name="right">Makes the other.</param>
    /// <returns>Null if the runs are the same.</returns>
    public static TraceDifference? Find(Func<ITraceWindow?, RunResult> left, Func<ITraceWindow?, RunResult> right)
    {
        var leftRun = left(null);
        var rightRun = right(null);
        if (leftRun.TraceHash == rightRun.TraceHash) return null;

        var commonCheckpoints = 0;
        var comparableCheckpoints = Math.Min(leftRun.Checkpoints.Count, rightRun.Checkpoints.Count);
        while (commonCheckpoints < comparableCheckpoints
            && leftRun.Checkpoints[commonCheckpoints] == rightRun.Checkpoints[commonCheckpoints]) commonCheckpoints++;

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
