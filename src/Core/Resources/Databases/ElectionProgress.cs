using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Detects that a candidate's election has stalled (paper 4.4.5). It measures progress instead of age, because an
/// election takes several cluster commits in a row, and slow disks can stretch each to many seconds.
/// </summary>
internal sealed class ElectionProgress
{
    /// <summary>
    /// An election counts as stalled after this long without progress, or after the time of three commits if that is
    /// longer.
    /// </summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    private const int CommitsPerStep = 3;

    private Milestone _last;

    // The age of the attempt when the last milestone was reached.
    private TimeSpan _reachedAt;

    // How long the last opening commit took.
    private TimeSpan _commitTime;

    // This node's latest attempt and the one before it, while their opening commits have not been seen, with the time
    // that each has waited for its commit. An attempt of zero means none.
    private (ulong Attempt, TimeSpan Waited) _opening, _abandoned;

    /// <summary>
    /// Records the progress that the input shows, and returns it with <see cref="CopyInput.IsStandstill"/> set.
    /// </summary>
    public CopyInput AddTo(CopyInput input)
    {
        var now = MilestoneOf(input);
        if (now.Attempt != _last.Attempt && now.Attempt != 0)
        {
            if (_opening.Attempt != 0) _abandoned = _opening;
            _opening = (now.Attempt, input.Age);
        }

        if (now != _last) _reachedAt = input.Age;
        _last = now;
        MeasureCommit(input);
        var standstill = input.Age - _reachedAt;
        return input with { IsStandstill = standstill >= Timeout && standstill >= CommitsPerStep * _commitTime };
    }

    private static Milestone MilestoneOf(CopyInput input)
    {
        if (input.State is not { } state) return new Milestone(input.Attempt);
        var isOwn = state.Record.Attempt == input.Attempt;
        return isOwn
            ? new Milestone(input.Attempt, state.Revision, input.Nodes.Where(state.HasAnswered), input.Local.Position)
            : new Milestone(input.Attempt);
    }

    /// <summary>
    /// Measures how long the commit that opens an election takes. An attempt's commit may complete only during the next
    /// attempt, which then shows how slow commits are.
    /// </summary>
    private void MeasureCommit(CopyInput input)
    {
        if (input.Attempt == 0 || input.State is not { Record.Attempt: var landed }) return;
        if (_opening.Attempt == input.Attempt) _opening.Waited = input.Age;
        if (landed == 0) return;
        if (landed == _abandoned.Attempt)
        {
            _commitTime = _abandoned.Waited + input.Age;
            _abandoned = default;
        }

        if (landed != _opening.Attempt) return;
        _commitTime = _opening.Waited;
        _abandoned = default;
        _opening = default;
    }

    /// <summary>A candidate makes progress when its commit lands, a copy answers, or WAL arrives.</summary>
    private readonly record struct Milestone(
        ulong Attempt, ulong Revision = 0, NodeSet Answered = default, WalPosition Position = default);
}
