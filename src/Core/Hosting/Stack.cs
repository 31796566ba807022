using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>The components of one incarnation of a node, made from their kinds (paper 4.1).</summary>
public sealed class Stack
{
    // The components as their kinds have created them, before any is replaced.
    private readonly IComponent[] _made;
    private readonly IStanding? _standing;

    /// <param name="replace">
    /// Exchanges a component for another that takes and raises the same events, as a test does that plants a bug.
    /// </param>
    public Stack(Routes routes, ComponentContext context, Func<ComponentKind, IComponent, IComponent>? replace = null)
    {
        Routes = routes;
        Context = context;
        _made = new IComponent[routes.Kinds.Length];
        for (var i = 0; i < _made.Length; i++)
        {
            _made[i] = routes.Kinds[i].Create(context);
            _standing ??= _made[i] as IStanding;
        }

        Components = replace is null ? _made : [.. _made.Select((made, index) => replace(routes.Kinds[index], made))];
        if (context.IsRemote)
            Components = [.. Components.Select((each, i) => routes.Kinds[i].RunsOnRemoteNodes ? each : new Absent())];
    }

    public Routes Routes { get; }

    /// <summary>What the components were made from.</summary>
    public ComponentContext Context { get; }

    /// <summary>What each component is, lowest layer first.</summary>
    public ComponentKind[] Kinds => Routes.Kinds;

    public IComponent[] Components { get; }

    /// <summary>The node's view and quorum state; the default if no component provides them.</summary>
    public Standing Standing => _standing?.Standing ?? default;

    /// <summary>The status sections of all components, lowest layer first.</summary>
    public IReadOnlyList<StatusSection> Status =>
        [.. Kinds.Select(kind => StatusOf(kind.Role)).OfType<StatusSection>()];

    /// <summary>Returns the status section of the component with that role; null if it has none.</summary>
    public StatusSection? StatusOf(string role)
    {
        for (var i = 0; i < Kinds.Length; i++)
            if (Kinds[i].Role == role && Components[i] is IReported reported)
                return new StatusSection(role, [.. reported.Status], [.. reported.Warnings]);
        return null;
    }

    /// <summary>
    /// The component of that type, as it was made, for status pages and checkers that read its state.
    /// </summary>
    public T Of<T>()
        where T : class, IComponent
    {
        foreach (var component in _made)
            if (component is T wanted)
                return wanted;
        throw new CompositionFault($"no component of this node is a {typeof(T).Name}");
    }

    /// <summary>A placeholder for a component that a remote node does not run.</summary>
    private sealed class Absent : IComponent
    {
        public void Step(in Input input, Effects effects)
        {
        }
    }
}

/// <summary>
/// Kinds that do not fit together: a bug of the component that declares them, found before a node starts.
/// </summary>
public sealed class CompositionFault(string message) : Exception(message);
