using Ocf.Lab;

namespace Ocf.Cli;

/// <summary>
/// Holds the Pacemaker and Ocf recordings of a scenario, and splits them into phases at the steps before which both
/// stacks had settled.
/// </summary>
internal sealed record StackComparison(Recording Pacemaker, Recording Ocf)
{
    public IEnumerable<ComparedPhase> Phases()
    {
        // A "rest" is a point at which a stack had settled. Each phase starts at the rest that ended the previous one.
        // The first phase starts with the cluster, for which these are null.
        RecordedRest? theirs = null, ours = null;
        foreach (var next in Ocf.Rests)
        {
            var same = Pacemaker.Rests.FirstOrDefault(each => (each.Line, each.Run) == (next.Line, next.Run));
            // Skip a step before which Pacemaker had not settled, or which it reached in another order.
            if (same is null || same.At < theirs?.At) continue;
            yield return new ComparedPhase(
                ours?.Line ?? 0,
                ours?.Verb ?? "",
                new Reaction(Pacemaker, theirs, same),
                new Reaction(Ocf, ours, next),
                new Dependencies((ours ?? next).ClusterFile),
                new Dependencies(next.ClusterFile));
            theirs = same;
            ours = next;
        }
    }
}
