using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// S6: whichever node applies the log up to a position, and in whichever life, finds the same entry there and comes to
/// the same state. A command that was lost, or took another place, leaves two different entries at one position.
/// </summary>
internal sealed class StateAgreement(IExactTruth truth) : IChecker
{
    /// <summary>Positions remembered. A node that starts again applies what came after its last snapshot.</summary>
    private const int MaxPositions = 100_000;

    private readonly Dictionary<ulong, StateApplied> _known = [];

    public Aspect Judges => Aspect.Raised;

    public bool IsExercised => _known.Count > 0;

    public string? Look()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            var (node, raised) = truth.NewlyRaised[i];
            if (raised is not StateApplied applied) continue;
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
