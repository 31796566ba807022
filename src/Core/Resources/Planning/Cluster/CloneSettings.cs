namespace Ocf.Resources.Scheduling;

/// <summary>How many instances a clone has, and what they have to do with each other.</summary>
internal sealed class CloneSettings(Values meta, int nodes)
{
    /// <summary>Ocf's own attribute: each instance has its own definition, with its own id and constraints.</summary>
    public const string NamedInstances = "named-instances";

    /// <summary>Are the instances different from each other, each with its own number?</summary>
    public bool IsUnique { get; } = meta.Flag("globally-unique");

    public bool IsPromotable { get; } = meta.Flag("promotable");

    public bool IsInterleaved { get; } = meta.Flag("interleave");

    public bool Notifies { get; } = meta.Flag("notify");

    public int Max { get; } = Math.Max(0, meta.Number("clone-max", Math.Max(1, nodes)));

    public int NodeMax { get; } = meta.Flag("globally-unique") ? Math.Max(1, meta.Number("clone-node-max", 1)) : 1;

    /// <summary>So many instances must run before what is ordered after the clone may start.</summary>
    public int Min { get; } = Math.Max(0, meta.Number("clone-min", 0));

    public int PromotedMax { get; } = meta.Number("promoted-max", meta.Number("master-max", 1));

    public int PromotedNodeMax { get; } = meta.Number("promoted-node-max", meta.Number("master-node-max", 1));
}
