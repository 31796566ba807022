using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Something that a slice adds to the one swarm (<c>drawn: {everything: true}</c>). Each has a stream of choices of its
/// own, so a new feature leaves the others of every seed as they were.
/// </summary>
/// <param name="OneIn">One of so many runs has it, among those that can.</param>
internal sealed record Feature(string Name, int OneIn, Action<Draft> Add)
{
    /// <summary>The features that need <c>two-node</c>.</summary>
    public static IReadOnlyList<string> OfPairs { get; } =
        ["a pair", "a blackout of a pair", "a pair that serves by turns", "a pair without a fencing delay"];

    /// <summary>The features, earlier or later, that no run has together with this one.</summary>
    public IReadOnlyList<string> Excludes { get; init; } = [];

    /// <summary>What else it needs of the scenario so far.</summary>
    public Func<Draft, bool> Fits { get; init; } = _ => true;

    /// <summary>It is added after the other features and the workloads, because it depends on them.</summary>
    public bool IsLate { get; init; }

    /// <summary>Tells from the finished cluster whether it has a feature that is not added by itself.</summary>
    public Func<ClusterConfiguration, bool>? IsIn { get; private init; }

    /// <summary>A trait of the clusters that <see cref="ClusterDrawer"/> draws, named for coverage.</summary>
    public static Feature Trait(string name, Func<ClusterConfiguration, bool> isIn) =>
        new(name, 1, _ => { }) { Fits = _ => false, IsIn = isIn };

    /// <summary>A cluster property with one of these values.</summary>
    public static Feature Property(string key, int oneIn, params string[] values) =>
        new(key, oneIn, draft => draft.SetProperty(key, draft.OneOf(values)));

    public bool CanMeet(Feature other) => !Excludes.Contains(other.Name) && !other.Excludes.Contains(Name);
}
