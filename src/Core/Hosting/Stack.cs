using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// The components of one incarnation of a node, lowest layer first (paper 4.1). Each is created by its
/// <see cref="ComponentKind"/>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Stack
{
    // The components as their kinds have created them, before any is replaced.
    private readonly IComponent[] _originalComponents;
    private readonly IStanding? _standingProvider;

    /// <param name="replace">
    /// Replaces a component with another that receives and raises the same events. Tests use it to plant a bug.
    /// </param>
    public Stack(Routes routes, ComponentContext context, Func<ComponentKind, IComponent, IComponent>? replace = null)
    {
        Routes = routes;
        Context = context;
        _originalComponents = new IComponent[routes.Kinds.Length];
        for (var i = 0; i < _originalComponents.Length; i++)
        {
            _originalComponents[i] = routes.Kinds[i].Create(context);
            _standingProvider ??= _originalComponents[i] as IStanding;
        }


        Components = replace is null
            ? _originalComponents
            : [.. _originalComponents.Select((original, index) => replace(routes.Kinds[index], original))];

        // On a remote node, placeholders stand in for the components that do not run there, so the indexes stay valid.
        if (context.IsRemote)
            Components = [.. Components.Select(
                (component, i) => routes.Kinds[i].RunsOnRemoteNodes ? component : new AbsentComponent())];
    }

    /// <summary>The component kinds, and the routing of events between them.</summary>
    public Routes Routes { get; }

    /// <summary>The node identity and configuration from which the components were created.</summary>
    public ComponentContext Context { get; }

    /// <summary>The kind of each component, lowest layer first.</summary>
    public ComponentKind[] Kinds => Routes.Kinds;

    public IComponent[] Components { get; }

    /// <summary>The node's view and quorum state; the default if no component provides them.</summary>
    public Standing Standing => _standingProvider?.Standing ?? default;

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
    /// Returns the component of that type, for status pages and checkers that read its state. It is the original, even
    /// if a test has replaced it.
    /// </summary>
    public T Of<T>()
        where T : class, IComponent
    {
        foreach (var component in _originalComponents)
            if (component is T match)
                return match;
        throw new CompositionFault($"no component of this node is a {typeof(T).Name}");
    }

    /// <summary>A placeholder for a component that a remote node does not run.</summary>
    private sealed class AbsentComponent : IComponent
    {
        public void Step(in Input input, Effects effects)
        {
        }
    }
}

/// <summary>
/// Thrown before a node starts if its component kinds do not fit together. It indicates a bug in their declarations.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class CompositionFault(string message) : Exception(message);
