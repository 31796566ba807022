using Ocf.Groups;

namespace Ocf.Client;

/// <summary>All parties have reached a barrier.</summary>
/// <param name="Generation">How many times the barrier has released its parties, this time included.</param>
/// <param name="IsSerial">True for exactly one of the parties, for what only one client is to do.</param>
/// <param name="Parties">All of them, with what each has said, in the order in which they entered.</param>
public sealed record BarrierPass(ulong Generation, bool IsSerial, IReadOnlyList<BarrierParty> Parties);

/// <summary>A party was lost or came too late. No party passes, and the barrier has to be joined anew.</summary>
public sealed class BarrierBrokenException(string message) : InvalidOperationException(message);
