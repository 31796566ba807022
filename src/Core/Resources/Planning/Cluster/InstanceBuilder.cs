using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Creates the scheduler's <see cref="Instance"/> objects from the resource definitions. Every clone gets its numbered
/// instances, and defaults are filled in.
/// </summary>
/// <remarks>
/// Instances form a tree. A clone <c>db-clone</c> of the resource <c>db</c> has the children <c>db:0</c>, <c>db:1</c>
/// and so on. The leaves are "primitives": resources that an agent runs. An instance's <c>Clone</c> holds its clone
/// settings, and is null unless the instance is itself a clone.
/// </remarks>
internal sealed class InstanceBuilder(ClusterState state)
{
    private int NodeCount => state.Nodes.Count;

    public void Build(IReadOnlyList<ResourceDefinition> definitions)
    {
        Invariant.That(state.Resources.Count == 0);
        for (var i = 0; i < definitions.Count; i++)
            state.Resources.Add(Build(definitions[i], parent: null, number: -1));
        if (state.Resources.TrueForAll(resource => resource.Priority == 0)) return;
        // Sort by descending priority. The order of the configuration breaks ties.
        var sorted = state.Resources.OrderByDescending(resource => resource.Priority).ToList();
        state.Resources.Clear();
        state.Resources.AddRange(sorted);
    }

    /// <summary>Adds an orphan instance to a clone, for a running copy beyond the configured number.</summary>
    private Instance AddOrphan(Instance clone, int number)
    {
        Invariant.That(clone.CloneSettings is not null);
        var instance = Build(clone.Definition.Children[0], clone, number, isOrphan: true);
        clone.AddChildren(instance);
        return instance;
    }

    /// <summary>Adds an orphan: a resource that nodes have a record of, but that is not in the configuration.</summary>
    public Instance AddOrphan(ResourceRecord record)
    {
        var definition = new ResourceDefinition(ResourceKind.Primitive, record.Id)
        {
            Class = record.Class,
            Provider = record.Provider,
            Type = record.Type,
        };
        var instance = Build(definition, parent: null, number: -1, isOrphan: true);
        if (!state.Options.StopOrphans) instance.IsManaged = false;
        state.Resources.Add(instance);
        return instance;
    }

    /// <summary>
    /// Chooses the instance to which a node's record of a primitive belongs, and returns that instance's primitive. The
    /// clone is anonymous, which means that its instances are interchangeable. The choices are, in this order:
    /// <list type="number">
    /// <item>The instance that is on the node already: the node is its bundle container, or another resource of the
    /// cloned group runs there. It is passed over if its copy of this primitive is already running there.</item>
    /// <item>The first instance that runs nowhere, unless the record shows a second active copy on the node.</item>
    /// <item>A new orphan instance if the record shows an active copy, and otherwise null.</item>
    /// </list>
    /// </summary>
    public Instance? MatchAnonymousInstance(Instance clone, string definitionId, Node node, bool isActive)
    {
        Invariant.That(clone.CloneSettings is { IsUnique: false });
        var instanceOnNode = Array.Find(clone.Children, child => child.Primitives.Any(each => each.BundleNode == node))
            ?? Array.Find(clone.Children, child => child.Primitives.Any(each => each.RunningOn.Contains(node)));
        if (instanceOnNode is not null && !GetPrimitive(instanceOnNode, definitionId).RunningOn.Contains(node))
            return GetPrimitive(instanceOnNode, definitionId);
        var isSecondActiveCopy = instanceOnNode is not null && isActive;
        var idleInstance = isSecondActiveCopy
            ? null
            : Array.Find(clone.Children, child => child.Primitives.All(each => !each.IsActive));
        if (idleInstance is not null) return GetPrimitive(idleInstance, definitionId);
        return isActive ? GetPrimitive(AddOrphan(clone, clone.Children.Length), definitionId) : null;
    }

    public static Instance GetPrimitive(Instance instance, string definitionId) =>
        instance.FindPrimitive(definitionId) ?? throw new InvariantViolation($"{instance.Id} has no {definitionId}");

    /// <summary>Creates and registers an instance with all its descendants.</summary>
    /// <param name="number">The instance number within the enclosing clone; -1 outside of clones.</param>
    private Instance Build(ResourceDefinition definition, Instance? parent, int number, bool isOrphan = false)
    {
        Invariant.That(parent is not null || number < 0);
        // An Ocf definition has its Settings. One from a Pacemaker configuration has meta attributes instead.
        var meta = definition.Settings is null ? EvaluateMetaAttributes(definition, parent) : default;
        var settings = definition.Settings?.InheritFrom(parent?.Settings)
            ?? MetaAttributes.ReadResourceSettings(meta, definition.Kind == ResourceKind.Clone, NodeCount);
        // An instance gets the suffix ":N", unless it is outside of clones or has its own definition, as the replicas
        // of a bundle and the named instances of a clone do.
        var isOutsideClones = number < 0;
        var isPartOfReplica = parent?.Root.Kind == ResourceKind.Bundle && definition.IsImplied;
        var enclosingCloneSettings = parent?.CloneSettings ?? parent?.EnclosingClone?.CloneSettings;
        var hasOwnId = isOutsideClones || isPartOfReplica || enclosingCloneSettings is { HasNamedInstances: true };
        var id = hasOwnId ? definition.Id : definition.Id + ":" + number.ToString(CultureInfo.InvariantCulture);
        var instance = new Instance(definition, id, parent, settings, NodeCount)
        {
            Index = state.InstanceCount,
            CapacityNeeds = EvaluateUtilization(definition),
            Meta = meta,
            Number = number,
            IsOrphan = isOrphan,
            IsManaged = settings.IsManaged != false && !state.Options.Maintenance && !state.LacksFencing,
        };
        state.Register(instance);
        if (instance.CloneSettings is { } clone)
        {
            // Even a clone with a maximum of zero gets one instance, an orphan, so that the status lists its resource.
            var instances = new Instance[Math.Max(1, clone.Max)];
            for (var instanceNumber = 0; instanceNumber < instances.Length; instanceNumber++)
            {
                // A clone has either one child definition for all its instances, or one for each.
                var childDefinition = definition.Children[Math.Min(instanceNumber, definition.Children.Count - 1)];
                instances[instanceNumber] = Build(childDefinition, instance, instanceNumber, isOrphan: clone.Max == 0);
            }

            instance.AddChildren(instances);
            // The unnumbered ids of the resources inside the clone are aliases for the clone.
            foreach (var part in FlattenDefinitions(definition.Children[0])) state.Register(part.Id, instance);
        }
        else if (definition.Children.Count > 0)
        {
            var members = new Instance[definition.Children.Count];
            for (var child = 0; child < members.Length; child++)
                members[child] = Build(definition.Children[child], instance, number, isOrphan);
            instance.AddChildren(members);
        }

        return instance;
    }

    private static IEnumerable<ResourceDefinition> FlattenDefinitions(ResourceDefinition definition) =>
        definition.Children.SelectMany(FlattenDefinitions).Prepend(definition);

    /// <summary>
    /// Returns the meta attributes. The definition's own values win over the parent's, and those over the defaults.
    /// </summary>
    private Values EvaluateMetaAttributes(ResourceDefinition definition, Instance? parent)
    {
        Invariant.That(parent?.Definition != definition);
        var rules = state.Rules with { Resource = definition };
        var meta = rules.MergeBlocks(definition.Meta).WithFallback(parent?.Meta.All ?? []);
        return rules.MergeBlocks(state.Input.ResourceDefaults, meta).WithFallback(state.Options.ResourceDefaults);
    }

    private KeyValuePair<string, int>[] EvaluateUtilization(ResourceDefinition definition) => definition.CapacityNeeds
        ?? MetaAttributes.ReadUtilization(state.Rules.MergeBlocks(definition.Utilization));
}
