using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Detects that a candidate's election has stalled (paper 4.4.5). It measures progress instead of age, because an
/// election takes several cluster commits in a row, and slow disks can stretch each to many seconds.
/// </summary>
/// <remarks>
/// An "attempt" is one try to promote this node's copy. <c>input.Attempt</c> is its number, or zero while no promotion
/// runs, and <c>input.Age</c> is how long it has run. An attempt opens its election by committing its number to the
/// database's record in the replicated state. That "opening commit" has completed once <c>Record.Attempt</c> shows the
/// number, and its duration is this class's measure of how slow commits are.
/// </remarks>
internal sealed class ElectionStallDetector
{
    /// <summary>
    /// An election counts as stalled after this long without progress, or after the time of three commits if that is
    /// longer.
    /// </summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    private const int ToleratedCommitCount = 3;

    private ElectionProgress _lastProgress;

    // The age of the attempt when it last made progress.
    private TimeSpan _ageAtLastProgress;

    // How long the last opening commit took.
    private TimeSpan _lastCommitDuration;

    // This node's latest attempt and the one before it, each with the time that it has waited for its opening commit.
    // A field is reset to attempt zero once that commit has been seen.
    private (ulong Attempt, TimeSpan Waited) _currentCommitWait, _previousCommitWait;

    /// <summary>
    /// Records the progress that the input shows, and returns it with <see cref="CopyInput.IsElectionStalled"/> set.
    /// </summary>
    public CopyInput Observe(CopyInput input)
    {
        var progress = GetProgress(input);
        var isNewAttempt = progress.Attempt != _lastProgress.Attempt && progress.Attempt != 0;
        if (isNewAttempt)
        {
            if (_currentCommitWait.Attempt != 0) _previousCommitWait = _currentCommitWait;
            _currentCommitWait = (progress.Attempt, input.Age);
        }

        if (progress != _lastProgress) _ageAtLastProgress = input.Age;
        _lastProgress = progress;
        MeasureCommit(input);
        var timeWithoutProgress = input.Age - _ageAtLastProgress;
        var isStalled =
            timeWithoutProgress >= Timeout && timeWithoutProgress >= ToleratedCommitCount * _lastCommitDuration;
        return input with { IsElectionStalled = isStalled };
    }

    private static ElectionProgress GetProgress(CopyInput input)
    {
        if (input.State is not { } state) return new ElectionProgress(input.Attempt);

        // Until the opening commit completes, the record belongs to another election, whose progress does not count.
        var isOwnElection = state.Record.Attempt == input.Attempt;
        return isOwnElection
            ? new ElectionProgress(
                input.Attempt, state.Revision, input.Nodes.Where(state.HasAnswered), input.Local.Position)
            : new ElectionProgress(input.Attempt);
    }

    /// <summary>
    /// Measures how long the opening commit takes. If commits are very slow, attempt 1 may be given up first, and its
    /// commit completes only during attempt 2. That late commit is measured too.
    /// </summary>
    private void MeasureCommit(CopyInput input)
    {
        if (input.Attempt == 0 || input.State is not { Record.Attempt: var committedAttempt }) return;
        if (_currentCommitWait.Attempt == input.Attempt) _currentCommitWait.Waited = input.Age;
        if (committedAttempt == 0) return;

        // The previous attempt's commit has arrived late. It took that attempt's wait, plus the age of this attempt.
        if (committedAttempt == _previousCommitWait.Attempt)
        {
            _lastCommitDuration = _previousCommitWait.Waited + input.Age;
            _previousCommitWait = default;
        }

        // The current attempt's commit has arrived, so neither attempt is waiting any more.
        if (committedAttempt == _currentCommitWait.Attempt)
        {
            _lastCommitDuration = _currentCommitWait.Waited;
            _previousCommitWait = default;
            _currentCommitWait = default;
        }
    }

    /// <summary>A candidate makes progress when its commit lands, a copy answers, or WAL arrives.</summary>
    private readonly record struct ElectionProgress(
        ulong Attempt, ulong Revision = 0, NodeSet Answered = default, WalPosition Position = default);
}
