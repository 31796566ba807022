namespace Ocf.Resources.Scheduling;

/// <summary>How many instances a clone has, and what they have to do with each other.</summary>
internal sealed record CloneSettings(int Max, bool IsPromotable, int PromotedMax)
{
    /// <summary>The name of <see cref="HasNamedInstances"/> in a CIB. Pacemaker has no such attribute.</summary>
    public const string NamedInstances = "named-instances";

    /// <summary>Whether the instances differ from each other, each with its own number.</summary>
    public bool IsUnique { get; init; }

    /// <summary>Each instance has its own definition, with its own id and constraints.</summary>
    public bool HasNamedInstances { get; init; }

    public bool IsInterleaved { get; init; }

    public bool Notifies { get; init; }

    public int NodeMax { get; init; } = 1;

    /// <summary>The number of instances that must run before anything ordered after the clone may start.</summary>
    public int Min { get; init; }

    public int PromotedNodeMax { get; init; } = 1;
}
