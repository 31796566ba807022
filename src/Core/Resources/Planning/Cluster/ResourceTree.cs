using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>Makes instances from definitions: every clone gets its numbered ones, and defaults are filled in.</summary>
internal sealed class ResourceTree(ClusterState state)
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
        Invariant.That(clone.Clone is not null);
        var instance = Build(clone.Definition.Children[0], clone, number, isOrphan: true);
        clone.Add(instance);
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
    /// Assigns a node's record to an instance of an anonymous clone. The instances are interchangeable, so it picks the
    /// one of which another part runs on that node, or else the first that runs nowhere. If no instance is left, an
    /// active copy gets a new orphan instance, and an inactive one gets null.
    /// </summary>
    public Instance? MatchAnonymous(Instance clone, string plain, Node node, bool isActive)
    {
        Invariant.That(clone.Clone is { IsUnique: false });
        var here = Array.Find(clone.Children, child => child.Primitives.Any(each => each.Home == node))
            ?? Array.Find(clone.Children, child => child.Primitives.Any(each => each.RunningOn.Contains(node)));
        if (here is not null && !Part(here, plain).RunningOn.Contains(node)) return Part(here, plain);
        var free = here is null || !isActive
            ? Array.Find(clone.Children, child => child.Primitives.All(each => !each.IsActive))
            : null;
        if (free is not null) return Part(free, plain);
        return isActive ? Part(AddOrphan(clone, clone.Children.Length), plain) : null;
    }

    public static Instance Part(Instance instance, string plain) =>
        instance.FindPart(plain) ?? throw new InvariantViolation($"{instance.Id} has no {plain}");

    /// <summary>Creates and registers an instance with all its descendants.</summary>
    /// <param name="number">The instance number within the enclosing clone; -1 outside of clones.</param>
    private Instance Build(ResourceDefinition definition, Instance? parent, int number, bool isOrphan = false)
    {
        Invariant.That(parent is not null || number < 0);
        var meta = definition.Settings is null ? MetaOf(definition, parent) : default;
        var settings = definition.Settings?.Within(parent?.Settings)
            ?? MetaAttributes.OfResource(meta, definition.Kind == ResourceKind.Clone, NodeCount);
        // An instance gets the suffix ":N", unless it is outside of clones or has its own definition, as the replicas
        // of a bundle do.
        var isNamed = number < 0 || (parent?.Top.Kind == ResourceKind.Bundle && definition.IsImplied)
            || (parent?.Clone ?? parent?.EnclosingClone?.Clone) is { HasNamedInstances: true };
        var id = isNamed ? definition.Id : definition.Id + ":" + number.ToString(CultureInfo.InvariantCulture);
        var instance = new Instance(definition, id, parent, settings, NodeCount)
        {
            Index = state.InstanceCount,
            Needs = NeedsOf(definition),
            Meta = meta,
            Number = number,
            IsOrphan = isOrphan,
            IsManaged = settings.IsManaged != false && !state.Options.Maintenance && !state.LacksFencing,
        };
        state.Register(instance);
        if (instance.Clone is { } clone)
        {
            // A clone without any instance still has one, so that its resource has a place in the status.
            var instances = new Instance[Math.Max(1, clone.Max)];
            for (var next = 0; next < instances.Length; next++)
            {
                var inner = definition.Children[Math.Min(next, definition.Children.Count - 1)];
                instances[next] = Build(inner, instance, next, clone.Max == 0);
            }

            instance.Add(instances);
            // The unnumbered ids of the resources inside the clone are aliases for the clone.
            foreach (var part in Definitions(definition.Children[0])) state.Register(part.Id, instance);
        }
        else if (definition.Children.Count > 0)
        {
            var members = new Instance[definition.Children.Count];
            for (var child = 0; child < members.Length; child++)
                members[child] = Build(definition.Children[child], instance, number, isOrphan);
            instance.Add(members);
        }

        return instance;
    }

    private static IEnumerable<ResourceDefinition> Definitions(ResourceDefinition definition) =>
        definition.Children.SelectMany(Definitions).Prepend(definition);

    private Values MetaOf(ResourceDefinition definition, Instance? parent)
    {
        Invariant.That(parent?.Definition != definition);
        var rules = state.Rules with { Resource = definition };
        var meta = rules.Evaluate(definition.Meta).And(parent?.Meta.All ?? []);
        return rules.Evaluate(state.Input.ResourceDefaults, meta).And(state.Options.ResourceDefaults);
    }

    private KeyValuePair<string, int>[] NeedsOf(ResourceDefinition definition) => definition.Needs
        ?? MetaAttributes.Amounts(state.Rules.Evaluate(definition.Utilization));
}
