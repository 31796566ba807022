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
    private static readonly string[] DurationKeys = ["for", "down-for", "count"];

    /// <summary>
    /// Returns whether the shrunk scenario <paramref name="shrunk"/> leaves more faults unrepaired than the scenario
    /// <paramref name="original"/>, from which it was made.
    /// </summary>
    /// <param name="verbs">The verbs of the scenario, including those of plug-ins.</param>
    public static bool HasMoreThan(YamlMapping shrunk, YamlMapping original, VerbList verbs) =>
        CountUnrepaired(shrunk, verbs) > CountUnrepaired(original, verbs);

    private static int CountUnrepaired(YamlMapping file, VerbList verbs)
    {
        var steps = (file.Find("steps") as YamlSequence)?.Items ?? [];
        YamlNode[] otherClusterSteps =
            [.. steps.OfType<YamlMapping>().Select(UnwrapOtherSiteStep).OfType<YamlMapping>()];
        return CountUnrepaired(steps, verbs) + CountUnrepaired(otherClusterSteps, verbs);
    }

    /// <summary>
    /// Unwraps a step such as <c>other-site: {drop: n1}</c>, which runs a verb in the cluster at the other site. The
    /// inner verb's keys are copied into the step, so that it can be counted like any other. Returns null for other
    /// steps.
    /// </summary>
    private static YamlMapping? UnwrapOtherSiteStep(YamlMapping step) =>
        step.Find("other-site") is YamlMapping verb ? step with { Entries = [.. step.Entries, .. verb.Entries] } : null;

    private static int CountUnrepaired(IReadOnlyList<YamlNode> steps, VerbList verbs)
    {
        var count = 0;
        for (var i = 0; i < steps.Count; i++)
            foreach (var verb in verbs.Kinds)
            {
                // Only a fault that keeps the cluster from forming has Cures, the verbs that repair it.
                if (verb.Cures is not { } repairVerbs || !IsEndlessFault(steps[i], verb.Name)) continue;
                var isRepairedLater = steps.Skip(i + 1).Any(later => HasAnyKey(later, repairVerbs));
                if (!isRepairedLater) count++;
            }

        return count;
    }

    private static bool IsEndlessFault(YamlNode step, string fault) =>
        step is YamlMapping mapping && mapping.Find(fault) is { } value
        && !HasAnyKey(mapping, DurationKeys) && !HasAnyKey(value, DurationKeys);

    private static bool HasAnyKey(YamlNode node, IReadOnlyList<string> keys) =>
        node is YamlMapping mapping && keys.Any(key => mapping.Find(key) is not null);
}
