using System.Collections.Frozen;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Plugins;

namespace Ocf.Scenarios;

/// <summary>
/// Combines all <see cref="TestbedSlice"/>s. A slice holds what one component contributes to testing: verbs and facts,
/// with which scenarios are parsed, and invariants and metrics, with which runs are checked. A scenario keeps the
/// testbed that it was parsed with, so a test may add its own slice to those of <see cref="StandardTestbed"/>.
/// </summary>
public sealed class Testbed
{
    private readonly VerbList _standardVerbs;
    private readonly Dictionary<Probe, int> _probeIndexes = [];

    /// <param name="slices">The slices, in the order in which reference pages list them.</param>
    /// <param name="excuses">The exemptions, which say which invariants are not demanded after which faults.</param>
    /// <param name="verbs">The standard verbs, to which slices add their own.</param>
    public Testbed(IReadOnlyList<TestbedSlice> slices, IReadOnlyList<Excuse> excuses, VerbList verbs)
    {
        _standardVerbs = verbs;
        Slices = slices;
        Excuses = excuses;
        Components = [.. slices.Select(slice => slice.Component).OfType<ComponentKind>()];
        Facts = [.. slices.SelectMany(slice => slice.Facts)];
        Metrics = [.. slices.SelectMany(slice => slice.Metrics)];
        // Ids with two digits sort after those with one, so that S10 follows S9.
        AllPromises = [.. slices.SelectMany(slice => slice.Promises).OrderBy(invariant => invariant.Kind)
            .ThenBy(invariant => invariant.Id.Count(char.IsAsciiDigit) > 1)
            .ThenBy(invariant => invariant.Id, StringComparer.Ordinal)];
        Promises = [.. AllPromises.Where(invariant => !invariant.IsOnRequest)];
        Story = [.. slices.SelectMany(slice => slice.Story)];
        Probes = [.. slices.SelectMany(slice => slice.Probes)];
        Observed =
            slices.SelectMany(slice => slice.Observes).Distinct().ToFrozenDictionary(type => type, FindProbeIndexes);
        Workloads = [.. slices.SelectMany(slice => slice.Workloads)];

        // Features marked as late are applied after all others.
        Features = [.. slices.SelectMany(slice => slice.Features).Concat(Workloads.Select(WorkloadFeature.Create))
            .OrderBy(feature => feature.IsLate)];

        // If several messages have the same tag, the first one gives the name.
        Messages =
        [
            .. from kind in Composition.Kinds.Concat(Components)
               from message in kind.Messages
               group $"{kind.Role}: {message.Name}" by message.Tag into names
               select (names.Key, names.First()),
        ];
        for (var i = 0; i < Probes.Count; i++) _probeIndexes.Add(Probes[i], i);

        // Two facts may share a name if only one of them has parameters.
        Names.ThrowIfDuplicate("fact", Facts.Select(fact => $"{fact.Name}/{fact.Parameters.Count > 0}"));
        Names.ThrowIfDuplicate("workload", Workloads.Select(workload => workload.Name));
        Names.ThrowIfDuplicate("metric", Metrics.Select(metric => metric.Name));
        Names.ThrowIfDuplicate("promise", AllPromises.SelectMany(invariant => new[] { invariant.Id, invariant.Word }));
        Verbs = new VerbList([.. verbs.Kinds, .. slices.SelectMany(slice => slice.Verbs)]);
    }

    /// <summary>The slices from which this testbed was combined.</summary>
    public IReadOnlyList<TestbedSlice> Slices { get; }

    /// <summary>The components that are not built into Ocf. Every cluster of this testbed runs them.</summary>
    public IReadOnlyList<ComponentKind> Components { get; }

    /// <summary>The exemptions, which say which invariants are not demanded after which faults.</summary>
    public IReadOnlyList<Excuse> Excuses { get; }

    /// <summary>The named values that a scenario's conditions can test, such as <c>member(n1)</c>.</summary>
    public IReadOnlyList<Fact> Facts { get; }

    public IReadOnlyList<Metric> Metrics { get; }

    /// <summary>The default invariants of a scenario, with safety invariants first, then sorted by id.</summary>
    public IReadOnlyList<Promise> Promises { get; }

    /// <summary>The <see cref="Promises"/>, and the invariants that are judged only on request.</summary>
    internal IReadOnlyList<Promise> AllPromises { get; }

    /// <summary>The status changes that appear in the timeline of a run.</summary>
    public IReadOnlyList<Telling> Story { get; }

    /// <summary>The coverage points that tests should reach.</summary>
    public IReadOnlyList<Probe> Probes { get; }

    /// <summary>The event types that slices observe, each with the indices of the probes that watch it.</summary>
    public FrozenDictionary<Type, int[]> Observed { get; }

    public IReadOnlyList<WorkloadKind> Workloads { get; }

    /// <summary>The message types of all components, each with the tag that begins such a message.</summary>
    public IReadOnlyList<(int Tag, string Name)> Messages { get; }

    /// <summary>The features from which the swarm generates runs, in this order.</summary>
    internal IReadOnlyList<Feature> Features { get; }

    /// <summary>The actions that a scenario's steps can name: the standard verbs, and those of the slices.</summary>
    public VerbList Verbs { get; }

    /// <summary>The same testbed with more slices.</summary>
    public Testbed With(params IReadOnlyList<TestbedSlice> more) => new([.. Slices, .. more], Excuses, _standardVerbs);

    /// <summary>Returns the index of a probe in <see cref="Probes"/>.</summary>
    /// <exception cref="KeyNotFoundException">No slice declares it.</exception>
    public int PlaceOf(Probe probe) => _probeIndexes[probe];

    public Metric? FindMetric(string name) => Metrics.FirstOrDefault(metric => metric.Name == name);

    /// <summary>Returns the invariants that no cluster can keep once the given fault has been injected.</summary>
    /// <param name="cluster">The cluster, or null to consider only the exemptions that apply to every cluster.</param>
    public IReadOnlyList<Promise> ExcusedBy(Verb fault, ClusterConfiguration? cluster = null)
    {
        // Allocate lazily: most faults exempt nothing, and this is called for every step of every run.
        List<Promise>? excused = null;
        for (var i = 0; i < Excuses.Count; i++)
        {
            var excuse = Excuses[i];
            if (!excuse.Fault(fault)) continue;

            // AppliesWhen and IsRepaired test the state of a run, which is unknown here. If AppliesWhen is the only
            // condition of an excuse, the fault alone does not tell whether the excuse applies.
            var dependsOnlyOnRunState = excuse is { Where: null, AppliesWhen: not null, IsRepaired: null };
            if (dependsOnlyOnRunState) continue;

            // Skip an excuse that is limited to certain clusters, unless the given cluster is one of them.
            if (excuse.Where is { } appliesToCluster && (cluster is null || !appliesToCluster(cluster))) continue;
            foreach (var invariant in AllPromises)
            {
                if (!excuse.Excuses(invariant)) continue;
                excused ??= [];
                if (!excused.Contains(invariant)) excused.Add(invariant);
            }
        }

        return excused ?? (IReadOnlyList<Promise>)[];
    }

    private int[] FindProbeIndexes(Type type) =>
        [.. Enumerable.Range(0, Probes.Count).Where(index => Probes[index].Watches?.IsAssignableFrom(type) == true)];
}
