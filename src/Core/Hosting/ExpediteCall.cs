using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// Asks the host to stop delaying an <see cref="AgentCall"/> that waits for earlier writes to reach the disk. This is
/// needed when a resource must stop by a deadline. A call that may activate its resource is not run, and is reported as
/// <see cref="HeldTooLong"/>; any other call runs at once. The request has no reply.
/// </summary>
internal sealed record ExpediteCall(long Id) : Request;
