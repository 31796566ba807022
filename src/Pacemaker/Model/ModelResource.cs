using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>A primitive, group, clone or bundle of a <see cref="ClusterModel"/>, with what it inherits.</summary>
/// <param name="defaults">The default meta attributes for all resources.</param>
internal sealed class ModelResource(
    int index, ResourceDefinition definition, ModelResource? parent, IReadOnlyList<AttributeBlock> defaults)
{
    /// <summary>Its position in <see cref="ClusterModel.Resources"/>.</summary>
    public int Index => index;

    public ResourceDefinition Definition => definition;

    public string Id => definition.Id;

    /// <summary>
    /// The id that a cluster file uses. A clone has no id of its own there, and goes by that of the resource inside it.
    /// </summary>
    public string IdInClusterFile => Kind == ResourceKind.Clone && Children is [var inner] ? inner.Id : Id;

    public ResourceKind Kind => definition.Kind;

    /// <summary>The last part of the agent's name.</summary>
    public string Type => definition.Type;

    public bool IsFenceDevice => definition.Class == "stonith";

    public ModelResource? Parent => parent;

    public List<ModelResource> Children { get; } = [];

    public ModelResource Outermost => parent?.Outermost ?? this;

    /// <summary>The primitive that starts first, or the resource itself if it contains none.</summary>
    public ModelResource FirstMember => Children is [var first, ..] ? first.FirstMember : this;

    /// <summary>The primitive that starts last, or the resource itself if it contains none.</summary>
    public ModelResource LastMember => Children is [.., var last] ? last.LastMember : this;

    /// <summary>Whether it is a clone or a bundle, or part of one.</summary>
    public bool HasInstances => Outermost.Kind is ResourceKind.Clone or ResourceKind.Bundle;

    public bool IsCloned => Outermost.Kind == ResourceKind.Clone;

    /// <summary>Whether it is, or is part of, a promotable clone or a bundle with promoted replicas.</summary>
    public bool IsPromotable => IsCloned ? Outermost.IsMetaTrue("promotable") : MaxPromotedReplicas > 0;

    /// <summary>Whether it is promotable, and at most one of its instances is promoted at a time.</summary>
    public bool HasOnePrimary
    {
        get
        {
            if (!IsCloned) return MaxPromotedReplicas == 1;
            if (!IsPromotable) return false;
            // 'master-max' is the older name. If neither is set, the limit is 1.
            var promotedMax = Outermost.Meta("promoted-max") ?? Outermost.Meta("master-max");
            return promotedMax is null or "1";
        }
    }

    public IEnumerable<string> ParameterNames =>
        definition.Parameters.SelectMany(block => block.Values).Select(pair => ParameterName.ForAgent(pair.Key));

    public IEnumerable<OperationDefinition> Monitors => definition.Operations.Where(each => each.Name == "monitor");

    /// <summary>The <c>promoted-max</c> of its bundle, or zero outside a bundle.</summary>
    private int MaxPromotedReplicas => Outermost.Definition.Container?.PromotedMax ?? 0;

    /// <summary>
    /// Returns the value of a parameter, or else that of its variant that names a file. Null if neither is set.
    /// </summary>
    public string? Parameter(string name) =>
        definition.Parameters.ValueOf(name) ?? definition.Parameters.ValueOf(name + ParameterName.FileSuffix);

    /// <summary>Returns a meta attribute: its own, or else its nearest ancestor's, or else the default.</summary>
    public string? Meta(string name) =>
        definition.Meta.ValueOf(name) ?? (parent is null ? defaults.ValueOf(name) : parent.Meta(name));

    public bool IsMetaTrue(string meta) => Meta(meta) is { } value && Written.IsTrue(value);

    /// <summary>Whether it is the other resource, or part of it.</summary>
    public bool IsWithin(ModelResource other) => this == other || parent?.IsWithin(other) == true;
}
