using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>A request to something outside the cluster that helps to decide quorum (paper 4.2.4).</summary>
/// <remarks>The node's host carries out the call, through an adapter that is called a port.</remarks>
/// <param name="Timeout">The time within which the port always replies.</param>
internal abstract record WitnessCall(long Id, TimeSpan Timeout) : Request;

/// <summary>
/// Sends one request to an arbiter. Calls may overlap. A request may take effect although its call has failed.
/// </summary>
internal sealed record ArbiterCall(long Id, ArbiterAddress Arbiter, Message Request, TimeSpan Timeout)
    : WitnessCall(Id, Timeout);

/// <summary>The result of an <see cref="ArbiterCall"/>.</summary>
/// <param name="Answer">Null if the call has failed.</param>
/// <param name="Fault">A human-readable reason why the call has failed; empty on success.</param>
internal sealed record ArbiterReply(long Id, Message? Answer, string Fault = "") : Reply(Id);

/// <summary>
/// Runs the named heuristics commands in parallel. A command that still runs at the timeout is killed, and fails.
/// </summary>
internal sealed record HeuristicsCall(long Id, IReadOnlyList<KeyValuePair<string, string>> Commands, TimeSpan Timeout)
    : WitnessCall(Id, Timeout);

/// <summary>The result of a <see cref="HeuristicsCall"/>.</summary>
/// <param name="Fault">Which command has failed, and how; empty if all have exited with 0.</param>
internal sealed record HeuristicsReply(long Id, string Fault = "") : Reply(Id);

/// <summary>
/// Durably writes this node's sector on a quorum disk, and then reads all sectors, bypassing any cache. The port starts
/// no write while an earlier one to that device may still complete, even if its call has timed out.
/// </summary>
/// <param name="Identity">
/// The expected identity of the disk. Nothing is written unless it matches, so a call with zero only reads.
/// </param>
internal sealed record QuorumDiskCall(long Id, string Device, ulong Identity, Payload Sector, TimeSpan Timeout)
    : WitnessCall(Id, Timeout)
{
    /// <summary>With its length and checksum a sector fits the 512 bytes that a disk writes atomically.</summary>
    public const int MaxSectorBytes = 496;

    /// <summary>Instead of writing the sector, gives the disk a new identity, which empties all its sectors.</summary>
    public bool Erases { get; init; }
}

/// <summary>The result of a <see cref="QuorumDiskCall"/>.</summary>
/// <param name="Identity">The random number that the disk got when it was initialised; zero if the call failed.</param>
/// <param name="Sectors">
/// The sectors by node index, including those of removed nodes. A sector that was never written is empty or missing. A
/// damaged sector fails the call.
/// </param>
/// <param name="Fault">A human-readable reason why the call has failed; empty on success.</param>
internal sealed record QuorumDiskReply(long Id, ulong Identity, IReadOnlyList<Payload> Sectors, string Fault = "")
    : Reply(Id);
