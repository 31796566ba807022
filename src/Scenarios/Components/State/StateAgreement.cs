using Ocf.Groups;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S6: every node that applies the log up to a position, in any incarnation, finds the same entry there and
/// reaches the same state. A command that was lost or reordered shows up as two different entries at one position.
/// </summary>
internal sealed class StateAgreement(IExactTruth truth) : IChecker
{
    /// <summary>
    /// The maximum number of log positions remembered. Old ones are needed because a restarted node applies everything
    /// after its last snapshot again.
    /// </summary>
    private const int MaxPositions = 100_000;

    private readonly Dictionary<ulong, StateApplied> _known = [];
    private readonly TransientEntries _transient = new(truth);
    private ulong _last;

    public Aspect Judges => Aspect.Raised;

    public bool IsExercised => _known.Count > 0;

    public string? Look()
    {
        var offence = FindOffence();
        truth.Exemptions.Copies.IsDamaged |= offence is not null;
        return offence ?? _transient.Look();
    }

    public string? Missing() => _transient.Missing();

    /// <summary>
    /// Returns whether a jump to this position skips committed entries. After a recovery or a takeover, the leader
    /// skips a multiple of <c>RevisionsPerEpoch</c> from the end of its own log, so the remainder shows whether that
    /// log ended before the last commit.
    /// </summary>
    private bool SkipsCommits(ulong position) => position > _last + 1
        && (position - _last) % EpochGaps.RevisionsPerEpoch > EpochGaps.RevisionsPerEpoch / 2;

    private bool MayGiveUpCommits()
    {
        truth.Exemptions.Copies.IsDamaged = true;
        return SurvivorGivenUpExemption.ExcusesSkippedCommit(truth);
    }

    private string? FindOffence()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            var (node, raised) = truth.NewlyRaised[i];
            if (raised is not StateApplied applied) continue;
            var last = _last;
            var isLoss = SkipsCommits(applied.At.Position);
            _last = Math.Max(_last, applied.At.Position);
            truth.Exemptions.Copies.IsLogComplete = applied.At.Position == _last;
            if (isLoss && !MayGiveUpCommits())
                return $"{truth.Cluster.NameOf(node)} goes on at entry {applied.At} without the committed entry {last}";
            if (!_known.TryGetValue(applied.At.Position, out var known))
            {
                if (_known.Count < MaxPositions) _known.Add(applied.At.Position, applied);
            }
            else if (known.At != applied.At)
            {
                return $"{truth.Cluster.NameOf(node)} applies entry {applied.At}, where another applied {known.At}";
            }
            else if (known.Digest != applied.Digest)
            {
                return $"{truth.Cluster.NameOf(node)} comes to another state with entry {applied.At} than others did";
            }
        }

        return null;
    }
}
