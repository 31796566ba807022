using System.Net;
using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>Where the nodes listen by another configuration.</summary>
/// <param name="EndPoints">By node.</param>
/// <param name="Socket">Bound to the new address of this node; null if its address stays.</param>
internal sealed record NodeAddresses(IReadOnlyList<IPEndPoint?> EndPoints, Socket? Socket);
