using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Keeps the shrinker from producing a trivial liveness failure. A cluster also fails to converge if the scenario never
/// reconnects the network, which is not a bug. So a smaller scenario must not leave more faults unrepaired than the
/// larger one did.
/// </summary>
internal static class UnrepairedFaults
{
    /// <summary>The keys with which a step limits its own duration.</summary>
    private static readonly string[] Ends = ["for", "down-for", "count"];

    /// <param name="verbs">The verbs of the scenario, including those of plug-ins.</param>
    public static bool IsNewIn(YamlMapping file, YamlMapping before, VerbList verbs) =>
        Lasting(file, verbs) > Lasting(before, verbs);

    private static int Lasting(YamlMapping file, VerbList verbs)
    {
        var steps = (file.Find("steps") as YamlSequence)?.Items ?? [];
        YamlNode[] there = [.. steps.OfType<YamlMapping>().Select(AtOtherCluster).OfType<YamlMapping>()];
        return Lasting(steps, verbs) + Lasting(there, verbs);
    }

    /// <summary>Returns the step as the other cluster sees it; null if it does nothing there.</summary>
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
