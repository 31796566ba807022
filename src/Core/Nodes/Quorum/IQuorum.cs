using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The interface of the component that fills the <c>quorum</c> role, such as <see cref="NodeQuorum"/>. It exposes
/// whether the node's current view has quorum.
/// </summary>
public interface IQuorum : IComponent
{
    bool IsQuorate { get; }
}
