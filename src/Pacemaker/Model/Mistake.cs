using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// A problem that a check found in a <see cref="ClusterModel"/>. It becomes a finding once it is located in a file.
/// </summary>
/// <param name="Remedy">The advice, in the terms of a CIB.</param>
internal sealed record Mistake(MistakeSite Site, bool IsError, string Problem, string Remedy)
{
    /// <summary>The remedy in the words of a <c>cluster.yaml</c>.</summary>
    public string ClusterFileRemedy { get; init; } = Remedy;

    public static Mistake Error(MistakeSite site, string problem, string remedy) =>
        new(site, IsError: true, problem, remedy);

    public static Mistake Warning(MistakeSite site, string problem, string remedy) =>
        new(site, IsError: false, problem, remedy);

    /// <summary>Returns a copy of this mistake with a different remedy for a <c>cluster.yaml</c>.</summary>
    public Mistake WithClusterFileRemedy(string remedy) => this with { ClusterFileRemedy = remedy };
}

/// <summary>The part of a configuration that has a mistake: a resource, or something more specific about it.</summary>
/// <param name="Resource">Null for an option of the cluster.</param>
internal sealed record MistakeSite(ModelResource? Resource)
{
    /// <summary>The name of the cluster option.</summary>
    public string? Option { get; init; }

    /// <summary>The name of the resource's parameter.</summary>
    public string? Parameter { get; init; }

    /// <summary>The name of the resource's meta attribute.</summary>
    public string? Meta { get; init; }

    public OperationDefinition? Operation { get; init; }

    /// <summary>A location, order or colocation that names the resource.</summary>
    public object? Constraint { get; init; }

    /// <summary>The other resource of that constraint.</summary>
    public ModelResource? Partner { get; init; }

    /// <summary>The XML attribute of the operation or constraint.</summary>
    public string? Attribute { get; init; }
}
