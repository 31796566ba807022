using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// Asks the host that an <see cref="AgentCall"/> wait for the disk no longer, because a stop has a deadline. A call
/// that may activate its resource returns as <see cref="HeldTooLong"/>, and any other runs. There is no reply.
/// </summary>
internal sealed record ExpediteCall(long Id) : Request;
