using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>Sends one ICMP echo request to a machine outside the cluster, such as a router (paper 4.2.1).</summary>
/// <param name="Address">An IPv4 or IPv6 address.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PingCall(long Id, string Address, TimeSpan Timeout) : Request;

/// <summary>The result of a <see cref="PingCall"/>.</summary>
/// <param name="Id">The call that this answers.</param>
/// <param name="Fault">A human-readable reason why this node could not send the request; empty if it was sent.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PingReply(long Id, bool IsAnswered, string Fault = "") : Reply(Id);
