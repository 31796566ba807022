using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;
using static Ocf.Native.ServiceArguments;

namespace Ocf.Native;

/// <summary><c>struct ocf_barrier_options</c></summary>
internal readonly record struct CBarrierOptions(
    nuint Size, nint Nodes, int Parties, PartyLoss OnLoss, int LateAfter, int OnLate)
{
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

/// <summary><c>struct ocf_barrier_pass</c></summary>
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
