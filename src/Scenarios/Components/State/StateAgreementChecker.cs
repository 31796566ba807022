using Ocf.Groups;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S6 (state-agreement): every node that applies the log up to a position, in any incarnation, finds
/// the same entry there and reaches the same state. A command that was lost or reordered shows up as two different
/// entries at one position.
/// </summary>
internal sealed class StateAgreementChecker(IExactTruth truth) : IChecker
{
    /// <summary>
    /// The maximum number of log positions remembered. Old ones are needed because a restarted node applies everything
    /// after its last snapshot again.
    /// </summary>
    private const int MaxPositions = 100_000;

    private readonly Dictionary<ulong, StateApplied> _appliedByPosition = [];
    private readonly TransientEntryChecker _transientEntryChecker = new(truth);
    private ulong _highestPosition;

    public Aspect Judges => Aspect.Raised;

    public bool IsExercised => _appliedByPosition.Count > 0;

    /// <summary>Checks the entries applied since the last call. Returns the violation, or null.</summary>
    public string? Look()
    {
        var violation = FindViolation();
        // The exemptions must know that the replicated state can no longer be trusted.
        truth.Exemptions.ReplicaLag.IsDamaged |= violation is not null;
        return violation ?? _transientEntryChecker.Look();
    }

    public string? Missing() => _transientEntryChecker.Missing();

    /// <summary>
    /// Returns whether a jump to this position skips committed entries. After a recovery or a takeover, the new leader
    /// continues at the end of its own log plus a multiple of <c>RevisionsPerEpoch</c>. Suppose that this constant is
    /// 1000, and the highest applied position is 50. A leader with a complete log continues at 1050 or slightly later,
    /// so the remainder of the jump is small. A leader whose log ends at 48 continues at 1048, so the remainder is 998.
    /// </summary>
    private bool SkipsCommits(ulong position)
    {
        if (position <= _highestPosition + 1) return false;
        var jump = position - _highestPosition;
        return jump % EpochGaps.RevisionsPerEpoch > EpochGaps.RevisionsPerEpoch / 2;
    }

    /// <summary>Records that committed entries were lost, and returns whether an exemption excuses the loss.</summary>
    private bool RecordLossAndCheckExemption()
    {
        truth.Exemptions.ReplicaLag.IsDamaged = true;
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
            // The exemptions must know whether the last applied entry is the furthest that any node has applied.
            truth.Exemptions.ReplicaLag.IsLogComplete = applied.At.Position == _highestPosition;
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
