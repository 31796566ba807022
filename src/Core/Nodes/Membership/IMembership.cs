using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The interface of the component that fills the <c>membership</c> role, such as <see cref="Membership"/>. It exposes
/// the node's current view.
/// </summary>
public interface IMembership : IComponent
{
    /// <summary>The installed view; null until the first of this incarnation.</summary>
    View? View { get; }
}
