using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;
using static Ocf.Native.ServiceArguments;

namespace Ocf.Native;

/// <summary>Mirrors the C API's <c>struct ocf_barrier_options</c>. A party is a participant of the barrier.</summary>
/// <param name="Size">The size of the caller's struct in bytes.</param>
/// <param name="Nodes">A pointer to a NULL-terminated array of node names. The barrier awaits a party on each.</param>
/// <param name="Parties">The number of parties to wait for; zero if it is not set.</param>
/// <param name="OnLoss">What happens if a party is lost.</param>
/// <param name="LateAfter">The wait in milliseconds after which the missing parties are late; zero for never.</param>
/// <param name="OnLate">What happens after that wait: <c>Break</c> or <c>Fence</c>.</param>
internal readonly record struct CBarrierOptions(
    nuint Size, nint Nodes, int Parties, PartyLoss OnLoss, int LateAfter, int OnLate)
{
    // The values of OCF_BARRIER_LATE_*.
    private const int Break = 0, Fence = 1;

    public unsafe BarrierOptions ToBarrierOptions()
    {
        var lateAfter = TimeSpan.FromMilliseconds(LateAfter);
        Check(Enum.IsDefined(OnLoss), $"on_loss is one of OCF_BARRIER_LOSS_*, not {OnLoss}");
        Check(OnLate is Break or Fence, $"on_late is one of OCF_BARRIER_LATE_*, not {OnLate}");
        Check(LateAfter >= 0 && lateAfter <= SessionLimits.Timeout, "late_after is from 1 ms to a day, or 0 for never");
        Check(OnLate != Fence || LateAfter > 0, "OCF_BARRIER_LATE_FENCE needs late_after");
        var options = new BarrierOptions
        {
            Nodes = ReadTextArray((byte**)Nodes, NodeSet.Capacity, "nodes"),
            Parties = Parties == 0 ? null : Parties,
            OnLoss = OnLoss,
        };
        var action = OnLate == Fence ? BarrierTimeout.Fence : BarrierTimeout.Break;
        return LateAfter == 0 ? options : options with { Timeout = lateAfter, OnTimeout = action };
    }
}

/// <summary>
/// Mirrors the C API's <c>struct ocf_barrier_pass</c>, the result of passing a barrier. <c>Parties</c> points to an
/// array of the participants.
/// </summary>
internal readonly record struct CBarrierPass(ulong Generation, nint Parties, nint PartyCount)
{
    public static unsafe CBarrierPass Create(BarrierPass pass, Arena arena)
    {
        var parties = pass.Parties.Select(
            party => new Party(party.Id, (nint)arena.CopyText(party.Node), (nint)arena.CopyText(party.Text)));
        return new(pass.Generation, (nint)arena.Copy<Party>([.. parties]), pass.Parties.Count);
    }

    private readonly record struct Party(ulong Id, nint Node, nint Text);
}
