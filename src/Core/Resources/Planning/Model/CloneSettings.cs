namespace Ocf.Resources.Scheduling;

/// <summary>The scheduler's settings for a clone: how many instances it has, and how they relate.</summary>
internal sealed record CloneSettings(int Max, bool IsPromotable, int PromotedMax)
{
    /// <summary>The name of <see cref="HasNamedInstances"/> in a CIB. Pacemaker has no such attribute.</summary>
    public const string NamedInstancesAttribute = "named-instances";

    /// <summary>Whether the instances differ from each other, each with its own number.</summary>
    public bool IsUnique { get; init; }

    /// <summary>Each instance has its own definition, with its own id and constraints.</summary>
    public bool HasNamedInstances { get; init; }

    /// <summary>Whether an instance is ordered only after the instance of another clone on its own node.</summary>
    public bool IsInterleaved { get; init; }

    public bool Notifies { get; init; }

    /// <summary>The maximum number of instances on one node.</summary>
    public int NodeMax { get; init; } = 1;

    /// <summary>The number of instances that must run before anything ordered after the clone may start.</summary>
    public int Min { get; init; }

    /// <summary>The maximum number of promoted instances on one node.</summary>
    public int PromotedNodeMax { get; init; } = 1;
}
