using Ocf.Kernel;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>Quorum agrees with the recorded verdicts of Debian's <c>corosync-vqsim</c> 3.1.7.</summary>
[Slow]
public sealed class VqsimComparisonTests
{
    private const string Equal = "equal";

    private static readonly string Recording = Path.Combine(MuseumSwarm.Root, "tests/Sim.Tests/Votequorum/vqsim.txt");

    private static readonly QuorumScript[] Scripts = [.. Enumerable.Range(1, 300).Select(n => new QuorumScript(n))];

    [Fact, ReleaseOnly]
    public async Task Each_difference_is_of_a_known_kind()
    {
        var recorded = await File.ReadAllLinesAsync(Recording, TestContext.Current.CancellationToken);
        var compared = Scripts.Select(each => (each.Family, Kinds: Compare(each, recorded[each.Seed - 1]))).ToList();
        await Verify(string.Join('\n',
            from script in compared
            group script.Kinds by script.Family into family
            let counts = family.SelectMany(kinds => kinds).CountBy(kind => kind).OrderBy(each => each.Key)
            select $"{family.Key}: {family.Count(kinds => kinds.All(kind => kind == Equal))} of {family.Count()} "
                + $"scripts equal; partitions: {string.Join(", ", counts.Select(n => $"{n.Value} {n.Key}"))}"));
    }

    /// <summary>Needs <c>apt-get install corosync-vqsim</c>, and sleeps for about two minutes.</summary>
    [Fact(Explicit = true), Trait("run", "on-request")]
    public async Task Record()
    {
        var lines = new string[Scripts.Length];
        await Parallel.ForEachAsync(Scripts, new ParallelOptions { MaxDegreeOfParallelism = 50 }, async (each, stop) =>
            lines[each.Seed - 1] = each.Format(await Vqsim.RunAsync(each, stop)));
        await File.WriteAllLinesAsync(Recording, lines, TestContext.Current.CancellationToken);
    }

    /// <summary>A kind for each partition after each step. docs/reference/quorum.md describes them.</summary>
    private static List<string> Compare(QuorumScript script, string line)
    {
        NodeSet[] theirs =
            [.. line.Split('[')[1..].Select(text => QuorumScript.SetOf(text.Split(']')[0].Select(id => id - '0')))];
        Assert.Equal(line, script.Format(theirs));
        var (ours, rules, kinds) = (SimulatedScript.Run(script), new DocumentedQuorum(script), new List<string>());
        foreach (var (i, step) in script.Steps.Index())
        {
            foreach (var part in step.Partitions.Where(part => !part.IsEmpty))
            {
                var kind = (ours[i] & part) == (rules.IsQuorate(part) ? part : default) ? KindOf(part, i) : null;
                Assert.True(kind is not null, $"step {i}\nvqsim: {line}\nOcf:   {script.Format(ours)}");
                kinds.Add(kind);
            }

            rules.Finish(step);
        }

        return kinds;

        string? KindOf(NodeSet part, int i)
        {
            if ((ours[i] & part) == (theirs[i] & part)) return Equal;
            if (theirs[i].Overlaps(part) && !theirs[i].Contains(part)) return "members-disagree";

            // The other kinds need a node that has restarted or been without quorum.
            if (i == 0 || (ours[i - 1] & theirs[i - 1]).Contains(part)) return null;
            if (script.WaitsForAll && ours[i].Contains(part) && !theirs[i - 1].Overlaps(part)) return "waits-again";
            if (rules.Voters != script.Nodes) return "stored-voters";
            return script.TieBreaker is not null && rules.IsTie(part) ? "stored-tie-breaker" : null;
        }
    }
}
