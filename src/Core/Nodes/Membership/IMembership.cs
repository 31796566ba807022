using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>What every component with the part <c>membership</c> can be asked for the status of its node.</summary>
public interface IMembership : IComponent
{
    /// <summary>The installed view; null until the first of this incarnation.</summary>
    View? View { get; }
}
