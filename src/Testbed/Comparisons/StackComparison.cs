using Ocf.Lab;

namespace Ocf.TestbedCli;

/// <summary>
/// Holds the Pacemaker and Ocf recordings of a scenario, and splits them into phases at the steps before which both
/// stacks had settled.
/// </summary>
internal sealed record StackComparison(Recording Pacemaker, Recording Ocf)
{
    public IEnumerable<ComparedPhase> SplitIntoPhases()
    {
        // A "rest" is a point at which a stack had settled. Each phase starts at the rest that ended the previous one.
        // The first phase starts with the cluster, for which these are null.
        RecordedRest? pacemakerStart = null, ocfStart = null;
        foreach (var ocfEnd in Ocf.Rests)
        {
            var pacemakerEnd =
                Pacemaker.Rests.FirstOrDefault(each => (each.Line, each.Run) == (ocfEnd.Line, ocfEnd.Run));
            // Skip a step before which Pacemaker had not settled, or which it reached in another order.
            if (pacemakerEnd is null || pacemakerEnd.At < pacemakerStart?.At) continue;
            yield return new ComparedPhase(
                ocfStart?.Line ?? 0,
                ocfStart?.Verb ?? "",
                new Reaction(Pacemaker, pacemakerStart, pacemakerEnd),
                new Reaction(Ocf, ocfStart, ocfEnd),
                new Dependencies((ocfStart ?? ocfEnd).ClusterFile),
                new Dependencies(ocfEnd.ClusterFile));
            pacemakerStart = pacemakerEnd;
            ocfStart = ocfEnd;
        }
    }
}
