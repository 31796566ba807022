using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// A swarm feature: an optional configuration, workload or fault that a testbed slice can add to a generated scenario
/// (<c>drawn: {everything: true}</c>). Each feature has its own stream of choices, so adding one leaves the others
/// unchanged for every seed.
/// </summary>
/// <param name="OneIn">The feature is added to one in this many of the runs that it fits.</param>
internal sealed record Feature(string Name, int OneIn, Action<ScenarioDraft> Add)
{
    /// <summary>The features that need <c>two-node</c>.</summary>
    public static IReadOnlyList<string> PairFeatureNames { get; } =
        ["a pair", "a blackout of a pair", "a pair that serves by turns", "a pair without a fencing delay"];

    /// <summary>The names of the features, earlier or later, that are never combined with this one.</summary>
    public IReadOnlyList<string> Excludes { get; init; } = [];

    /// <summary>Tests whether the scenario so far meets the feature's other requirements.</summary>
    public Func<ScenarioDraft, bool> Fits { get; init; } = _ => true;

    /// <summary>
    /// Whether the feature is added after the other features and the workloads, because it depends on them.
    /// </summary>
    public bool IsLate { get; init; }

    /// <summary>For a trait, which is detected and never added: tests whether the finished cluster has it.</summary>
    public Func<ClusterConfiguration, bool>? DetectTrait { get; private init; }

    /// <summary>
    /// Creates a feature that only names, for coverage, a trait of the clusters that <see cref="ClusterGenerator"/>
    /// generates.
    /// </summary>
    public static Feature CreateTrait(string name, Func<ClusterConfiguration, bool> detect) =>
        new(name, OneIn: 1, _ => { }) { Fits = _ => false, DetectTrait = detect };

    /// <summary>Creates a feature that sets a cluster property to one of these values.</summary>
    public static Feature ForProperty(string key, int oneIn, params string[] values) =>
        new(key, oneIn, draft => draft.SetProperty(key, draft.OneOf(values)));

    public bool IsCompatibleWith(Feature other) => !Excludes.Contains(other.Name) && !other.Excludes.Contains(Name);
}
