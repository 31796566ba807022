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
        RecordedRest? theirs = null, ours = null;
        foreach (var next in Ocf.Rests)
        {
            var same = Pacemaker.Rests.FirstOrDefault(each => (each.Line, each.Run) == (next.Line, next.Run));
            if (same is null || same.At < theirs?.At) continue;
            yield return new ComparedPhase(
                ours?.Line ?? 0, ours?.Verb ?? "", new Reaction(Pacemaker, theirs, same), new Reaction(Ocf, ours, next),
                new Dependencies((ours ?? next).ClusterFile), new Dependencies(next.ClusterFile));
            theirs = same;
            ours = next;
        }
    }
}
