using Ocf.Lab;

namespace Ocf.TestbedCli;

/// <summary>
/// Holds the recordings of one scenario as run on Pacemaker and on Ocf (the two stacks). It splits them into phases
/// that can be compared: a phase ends just before a scenario step at which both stacks had settled.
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
            // A rest is identified by the step that follows it: the step's line in the scenario file, and the number
            // of its execution (Run), because a step may act several times.
            var pacemakerEnd =
                Pacemaker.Rests.FirstOrDefault(each => (each.Line, each.Run) == (ocfEnd.Line, ocfEnd.Run));
            // Skip a step before which Pacemaker had not settled, or which it reached in another order.
            if (pacemakerEnd is null || pacemakerEnd.At < pacemakerStart?.At) continue;
            yield return new ComparedPhase(
                Line: ocfStart?.Line ?? 0,
                Verb: ocfStart?.Verb ?? "",
                Pacemaker: new Reaction(Pacemaker, pacemakerStart, pacemakerEnd),
                Ocf: new Reaction(Ocf, ocfStart, ocfEnd),
                ConfigBefore: new Dependencies((ocfStart ?? ocfEnd).ClusterFile),
                ConfigAfter: new Dependencies(ocfEnd.ClusterFile));
            pacemakerStart = pacemakerEnd;
            ocfStart = ocfEnd;
        }
    }
}
