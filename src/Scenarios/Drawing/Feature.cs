using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// An optional configuration, workload or fault that a swarm can add to a scenario that it generates with
/// <c>drawn: {everything: true}</c>. Each feature draws from its own random stream, so defining a new feature leaves
/// the choices of the others unchanged for every seed.
/// </summary>
/// <param name="OneIn">The feature is added to one in this many of the runs that it fits.</param>
internal sealed record Feature(string Name, int OneIn, Action<ScenarioDraft> Add)
{
    /// <summary>
    /// The names of the features that need a <c>two-node</c> cluster. A feature that does not work in such a cluster
    /// lists them in <see cref="Excludes"/>.
    /// </summary>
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

    /// <summary>
    /// Tests whether the finished cluster has the trait. Null unless <see cref="CreateTrait"/> created this feature.
    /// </summary>
    public Func<ClusterConfiguration, bool>? DetectTrait { get; private init; }

    /// <summary>
    /// Creates a trait: a feature that is never added, but is only detected in the clusters that
    /// <see cref="ClusterGenerator"/> generates, so that coverage can count it.
    /// </summary>
    public static Feature CreateTrait(string name, Func<ClusterConfiguration, bool> detect) =>
        new(name, OneIn: 1, _ => { }) { Fits = _ => false, DetectTrait = detect };

    /// <summary>Creates a feature that sets a cluster property to one of these values.</summary>
    public static Feature ForProperty(string key, int oneIn, params string[] values) =>
        new(key, oneIn, draft => draft.SetProperty(key, draft.ChooseOneOf(values)));

    public bool IsCompatibleWith(Feature other) => !Excludes.Contains(other.Name) && !other.Excludes.Contains(Name);
}
