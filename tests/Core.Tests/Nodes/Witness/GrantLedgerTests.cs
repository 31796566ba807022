using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

/// <summary>No view gets the vote that may lack a committed write.</summary>
public sealed class GrantLedgerTests
{
    private static readonly GrantLedger Granted = GrantLedger.Empty.WithGrant(Claims.Of(5, 0b0011));

    [Theory]
    [InlineData(5, 0b0011, 1, "Granted")]
    [InlineData(4, 0b0011, 1, "Behind")]
    [InlineData(5, 0b0110, 1, "Behind")]
    [InlineData(7, 0b1100, 1, "Behind")]
    [InlineData(7, 0b0110, 1, "Granted")]
    [InlineData(7, 0b1100, 6, "Granted")]
    public void A_claim_needs_a_member_of_each_grant_that_it_does_not_know(
        ulong epoch, ulong members, ulong known, string outcome) =>
        Assert.Equal(outcome, Granted.CheckClaim(Claims.Of(epoch, members, known), 1).Outcome.ToString());

    [Fact]
    public void A_member_on_an_empty_disk_stands_for_no_grant()
    {
        var claim = Claims.Of(7, 0b0110) with { Claim = new VoteClaim(1, default, new NodeSet(0b0100)) };
        Assert.Equal(new NodeSet(0b0001), Granted.CheckClaim(claim, 1).Needed);
    }

    [Fact]
    public void A_grant_outlasts_a_later_one_in_which_no_member_has_caught_up()
    {
        var ledger = Granted.WithGrant(Claims.Of(7, 0b0110, known: 6));
        Assert.Equal(new NodeSet(0b0011), ledger.CheckClaim(Claims.Of(8, 0b1100), 1).Needed);
    }

    [Fact]
    public void A_grant_outlasts_later_ones_in_which_only_one_member_has_caught_up()
    {
        var ledger = Granted.WithGrant(Claims.Of(7, 0b0110, known: 6)).WithGrant(Claims.Of(8, 0b1010, known: 7));
        Assert.Equal(new NodeSet(0b0011), ledger.CheckClaim(Claims.Of(9, 0b1100), 1).Needed);
    }

    [Fact]
    public void A_recovery_voids_the_grants_and_shuts_out_the_former_generation()
    {
        var recovered = Claims.Of(9, 0b1100) with { Generation = 8 };
        Assert.Equal(VoteOutcome.Granted, Granted.CheckClaim(recovered, 1).Outcome);
        Assert.Equal(
            VoteOutcome.OlderGeneration, Granted.WithGrant(recovered).CheckClaim(Claims.Of(10, 0b0111), 1).Outcome);
    }

    [Fact]
    public void A_full_ledger_refuses_what_its_oldest_grant_did()
    {
        var ledger = GrantLedger.Empty;
        for (var i = 1; i <= 20; i++) ledger = ledger.WithGrant(Claims.Of((ulong)i + 1, 1 | 1UL << i));
        Assert.Equal(GrantLedger.MaxGrants, ledger.Grants.Count);
        Assert.Equal(VoteOutcome.Behind, ledger.CheckClaim(Claims.Of(30, ~0b11UL), 1).Outcome);
        Assert.Equal(VoteOutcome.Granted, ledger.CheckClaim(Claims.Of(30, 1), 1).Outcome);
    }

    [Fact]
    public void The_largest_ledger_fits_a_sector()
    {
        const ulong most = ulong.MaxValue;
        var report = Claims.Of(most >> 8, most, most >> 8, most) with
        {
            Generation = most, State = PartitionState.Changing, Heuristics = HeuristicsResult.Failed,
            Provenance = new Provenance(most, true, true, most, most), Weight = ServicesWeighed.MaxWeight,
        };
        var grants = Enumerable.Repeat(new WitnessGrant(report.View, report.Members), GrantLedger.MaxGrants);
        var writer = new WireWriter();
        var register = new VoteRegister(most, most, most, new GrantLedger(most, [.. grants]), report.View);
        Codec.Encode(new QuorumSector(most, report, register), writer);
        Assert.InRange(writer.Length, 1, QuorumDiskCall.MaxSectorBytes);
    }
}
