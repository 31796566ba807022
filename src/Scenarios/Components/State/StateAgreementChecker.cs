using Ocf.Groups;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S6: every node that applies the log up to a position, in any incarnation, finds the same entry there and
/// reaches the same state. A command that was lost or reordered shows up as two different entries at one position.
/// </summary>
internal sealed class StateAgreementChecker(IExactTruth truth) : IChecker
{
    /// <summary>
    /// The maximum number of log positions remembered. Old ones are needed because a restarted node applies everything
    /// after its last snapshot again.
    /// </summary>
    private const int MaxPositions = 100_000;

    private readonly Dictionary<ulong, StateApplied> _appliedByPosition = [];
    private readonly TransientEntryChecker _transient = new(truth);
    private ulong _highestPosition;

    public Aspect Judges => Aspect.Raised;

    public bool IsExercised => _appliedByPosition.Count > 0;

    public string? Look()
    {
        var violation = FindViolation();
        truth.Exemptions.Copies.IsDamaged |= violation is not null;
        return violation ?? _transient.Look();
    }

    public string? Missing() => _transient.Missing();

    /// <summary>
    /// Returns whether a jump to this position skips committed entries. After a recovery or a takeover, the leader
    /// skips a multiple of <c>RevisionsPerEpoch</c> from the end of its own log, so the remainder shows whether that
    /// log ended before the last commit.
    /// </summary>
    private bool SkipsCommits(ulong position) => position > _highestPosition + 1
        && (position - _highestPosition) % EpochGaps.RevisionsPerEpoch > EpochGaps.RevisionsPerEpoch / 2;

    private bool RecordLossAndCheckExemption()
    {
        truth.Exemptions.Copies.IsDamaged = true;
        return SurvivorGivenUpExemption.ExcusesSkippedCommit(truth);
    }

    private string? FindViolation()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            var (node, raised) = truth.NewlyRaised[i];
            if (raised is not StateApplied applied) continue;
            var previousHighest = _highestPosition;
            var skipsCommits = SkipsCommits(applied.At.Position);
            _highestPosition = Math.Max(_highestPosition, applied.At.Position);
            truth.Exemptions.Copies.IsLogComplete = applied.At.Position == _highestPosition;
            if (skipsCommits && !RecordLossAndCheckExemption())
                return $"{truth.Cluster.NameOf(node)} goes on at entry {applied.At} without the committed entry "
                    + $"{previousHighest}";
            if (!_appliedByPosition.TryGetValue(applied.At.Position, out var firstApplied))
            {
                if (_appliedByPosition.Count < MaxPositions) _appliedByPosition.Add(applied.At.Position, applied);
            }
            else if (firstApplied.At != applied.At)
            {
                return $"{truth.Cluster.NameOf(node)} applies entry {applied.At}, where another applied "
                    + $"{firstApplied.At}";
            }
            else if (firstApplied.Digest != applied.Digest)
            {
                return $"{truth.Cluster.NameOf(node)} comes to another state with entry {applied.At} than others did";
            }
        }

        return null;
    }
}
