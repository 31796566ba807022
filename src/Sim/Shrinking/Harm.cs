using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Keeps a shrunk liveness failure honest. "In the end all comes together" also breaks when the scenario does not plug
/// the network in again, which is no bug: where the whole scenario undid every harm, a smaller one must too.
/// </summary>
internal static class Harm
{
    /// <summary>How a step says by itself when it is over.</summary>
    private static readonly string[] Ends = ["for", "down-for", "count"];

    /// <param name="verbs">Those of the scenario, plug-ins included.</param>
    public static bool IsNewIn(YamlMapping file, YamlMapping before, VerbList verbs) =>
        Lasting(file, verbs) > Lasting(before, verbs);

    private static int Lasting(YamlMapping file, VerbList verbs)
    {
        var steps = (file.Find("steps") as YamlSequence)?.Items ?? [];
        YamlNode[] there = [.. steps.OfType<YamlMapping>().Select(AtOtherCluster).OfType<YamlMapping>()];
        return Lasting(steps, verbs) + Lasting(there, verbs);
    }

    /// <summary>The step as that cluster sees it; null if it does nothing there.</summary>
    private static YamlMapping? AtOtherCluster(YamlMapping step) =>
        step.Find("other-site") is YamlMapping verb ? step with { Entries = [.. step.Entries, .. verb.Entries] } : null;

    private static int Lasting(IReadOnlyList<YamlNode> steps, VerbList verbs)
    {
        var count = 0;
        for (var i = 0; i < steps.Count; i++)
            foreach (var verb in verbs.Kinds)
                if (verb.Cures is { } remedies && Lasts(steps[i], verb.Name)
                    && !steps.Skip(i + 1).Any(later => HasOne(later, remedies)))
                    count++;
        return count;
    }

    private static bool Lasts(YamlNode step, string fault) =>
        step is YamlMapping mapping && mapping.Find(fault) is { } value
        && !HasOne(mapping, Ends) && !HasOne(value, Ends);

    private static bool HasOne(YamlNode node, IReadOnlyList<string> keys) =>
        node is YamlMapping mapping && keys.Any(key => mapping.Find(key) is not null);
}
