using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The stored definition of a resource: all that a node needs to find and stop an instance after the configuration has
/// changed. <see cref="DefinitionStore"/> writes and restores it.
/// </summary>
/// <param name="Slot">The record's key in the store.</param>
/// <param name="Parameters">The agent's parameters, each as <c>name=value</c>. <c>Limits</c> has the same form.</param>
/// <param name="InClone">The clone settings; null if the resource is not a clone instance.</param>
/// <param name="IsManaged">If false, deleting the resource leaves the instance running.</param>
/// <param name="IsInDoubt">A reload has begun and not succeeded, so the instance may have other parameters.</param>
/// <param name="Successor">
/// For an orphan (a deleted resource that may still run): the id of the resource that has replaced it; empty for none.
/// </param>
[Wire(6, 33), Since(FeatureLevel.Definitions)]
internal sealed partial record DefinitionRecord(
    ulong Slot,
    [Max(WireBounds.Id)] string Resource,
    [Max(DefinitionRecord.MaxTextLength)] string Agent,
    [Max(DefinitionRecord.MaxTextLength, DefinitionRecord.MaxTextLength)] IReadOnlyList<string> Parameters,
    [Max(DefinitionRecord.MaxTextLength)] string User,
    [Max(DefinitionRecord.MaxTextLength, DefinitionRecord.MaxTextLength)] IReadOnlyList<string> Limits,
    bool HasCgroup,
    TimeSpan StopTimeout,
    TimeSpan MonitorTimeout,
    OnFail OnFailedStop,
    Requirement Requires,
    StoredClone? InClone,
    Dependencies Dependencies,
    bool IsManaged,
    bool IsInDoubt,
    [Since(FeatureLevel.Renames), Max(WireBounds.Id)] string Successor = "") : Record
{
    /// <summary>The longest environment variable that Linux passes to an agent (MAX_ARG_STRLEN).</summary>
    private const int MaxTextLength = 128 << 10;

    public override ulong Key => Slot;

    public static DefinitionRecord FromResource(
        Resource resource, Dependencies dependencies, bool isManaged, bool isInDoubt) =>
        new(Slot: 0, resource.Id, resource.Agent, FormatPairs(resource.Parameters), resource.Process.User,
            FormatPairs(resource.Process.Limits), resource.Process.HasCgroup, resource.StopTimeout,
            resource.MonitorTimeout,
            resource.OnFail.Stop, resource.Requires, StoredClone.FromResource(resource), dependencies, isManaged,
            isInDoubt);

    /// <summary>Reconstructs the resource, without monitors and without an index in any configuration.</summary>
    public Resource ToResource()
    {
        var resource = new Resource(
            Index: 0,
            Resource,
            Agent,
            ParsePairs(Parameters),
            Monitor: default,
            StopTimeout, // Stands in for the start timeout, which is not stored.
            StopTimeout,
            MonitorTimeout,
            MigrationThreshold: 0,
            FailureTimeout: default)
        {
            Process = new ProcessOptions(User, ParsePairs(Limits), HasCgroup),
            OnFail = new FailurePolicy(Stop: OnFailedStop),
            Requires = Requires,
        };
        return InClone?.ApplyTo(resource) ?? resource;
    }

    private static string[] FormatPairs(IReadOnlyList<KeyValuePair<string, string>> pairs) =>
        [.. pairs.Select(each => $"{each.Key}={each.Value}")];

    private static KeyValuePair<string, string>[] ParsePairs(IReadOnlyList<string> pairs) =>
        [.. pairs.Select(each => each.Split('=', 2)).Select(parts => KeyValuePair.Create(parts[0], parts[^1]))];
}

/// <summary>The clone settings that are passed to the agent of an instance.</summary>
/// <param name="NodeMax">
/// The most instances on one node, for a unique clone, whose instances each have a <paramref name="Number"/>. Zero
/// marks an anonymous clone, whose instances have none.
/// </param>
[Wire, Since(FeatureLevel.Definitions)]
internal readonly partial record struct StoredClone(
    int Max, int PromotedMax, bool Notifies, int NodeMax, int PromotedNodeMax, int Number, bool IsBundle)
{
    /// <summary>Returns the resource's clone settings; null if it is not cloned.</summary>
    public static StoredClone? FromResource(Resource resource) => resource switch
    {
        { CloneOptions: { } clone } => new(
            clone.Max, clone.PromotedMax, clone.Notifies, NodeMax: 0, PromotedNodeMax: 0, Number: 0, IsBundle: false),
        { Instance: var (clone, number) } =>
            new(
                clone.Max,
                clone.PromotedMax,
                Notifies: false,
                clone.NodeMax,
                clone.PromotedNodeMax,
                number,
                clone.IsBundle),
        _ => null,
    };

    /// <summary>Returns a copy of the resource with these clone settings.</summary>
    public Resource ApplyTo(Resource resource)
    {
        var isAnonymousClone = NodeMax == 0;
        if (isAnonymousClone)
        {
            return resource with
            {
                CloneOptions = new(Max, PromotedMax, IsInterleaved: false, IsOrdered: false) { Notifies = Notifies },
            };
        }

        // A unique clone needs a group, so make a placeholder that contains only this resource.
        var clone = new UniqueClone(
            new ResourceGroup(Index: 0, resource.Id, [resource], Scores: [], Stickiness: 0, Started: false),
            Max,
            NodeMax)
        {
            PromotedMax = PromotedMax,
            PromotedNodeMax = PromotedNodeMax,
            IsBundle = IsBundle,
        };
        return resource with { Instance = new CloneInstance(clone, Number) };
    }
}

/// <summary>
/// Identifies the machine boot to which the stored definitions belong. After a reboot they describe no running
/// instance.
/// </summary>
[Wire(6, 34), Since(FeatureLevel.Definitions)]
internal sealed partial record DefinitionBootRecord([Max(200)] string Boot) : Record;
