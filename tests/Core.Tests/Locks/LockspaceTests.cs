namespace Ocf.Tests.Locks;

/// <summary>Paper 4.5: lockspaces, and locks below other locks.</summary>
public sealed class LockspaceTests
{
    [Fact]
    public void Each_lockspace_has_its_own_names() => LockScript.Check("""
        a1 open name=one -> a1 NL
        b1 open name=two -> b1 NL
        d1 join name=one -> d1 NL
        a take EX in=a1 -> a EX
        b take EX in=b1 -> b EX
        c take EX -> c EX
        e take EX name=one -> e EX
        d take EX in=d1 try -> d Busy
        f take EX in=d1 -> f ParentNotGranted
        """);

    [Fact]
    public void A_lockspace_keeps_its_rules_while_a_client_has_it_open() => LockScript.Check("""
        b join -> b NotFound
        a open length=7 -> a Invalid
        a open new length=8 -> a NL
        b open new length=8 -> b Exists
        b join -> b NL
        a crash
        d open length=16 -> d Mismatch
        b to EX -> b Invalid
        b1 take EX in=b -> b1 EX
        b1 to EX value=v23456789 -> b1 Invalid
        b1 to EX value=v2345678 -> b1 EX v2345678
        b release Alone -> b HasChildren
        b release All -> b Released, b Done, b1 Released
        d open new length=16 -> d NL
        """);

    [Fact]
    public void A_restricted_lockspace_is_for_administrators() => LockScript.Check("""
        a open restricted -> a NL
        b join -> b Forbidden
        b open -> b Mismatch
        b join administrator -> b NL
        locks -> 2
        """);

    [Fact]
    public void The_named_masters_decide_while_one_of_them_is_a_member() => LockScript.Check("""
        a open masters=7 -> a Invalid
        a open masters=1 -> a NL
        a1 take EX in=a name=p -> a1 EX
        a2 take EX in=a name=q -> a2 EX
        a masters -> a 11
        b crash
        a masters -> a 00
        c join -> c NL
        c1 take EX in=c name=p try -> c1 Busy
        """);

    [Fact]
    public void A_master_that_is_named_three_times_has_three_shares() => LockScript.Check("""
        a open masters=1101 -> a NL
        a1 take EX in=a name=p -> a1 EX
        a2 take EX in=a name=q -> a2 EX
        a3 take EX in=a name=r -> a3 EX
        a4 take EX in=a name=s -> a4 EX
        a masters -> a 0111
        """);

    [Fact]
    public void In_a_fair_lockspace_no_conversion_passes_another_one() => LockScript.Check("""
        a open fair -> a NL
        a1 take PR in=a -> a1 PR
        a2 take NL in=a -> a2 NL
        a3 take NL in=a -> a3 NL
        a2 to EX -> a1 blocks EX
        a3 to PR
        a1 to NL -> a1 NL, a2 EX, a2 blocks PR
        """);

    [Fact]
    public void The_same_name_below_another_parent_is_another_lock() => LockScript.Check("""
        a take CW name=p -> a CW
        b take CW name=q -> b CW
        d take CW name=p -> d CW
        a1 take EX in=a -> a1 EX
        b1 take EX in=b -> b1 EX
        d1 take EX in=d -> a1 blocks EX
        d2 take EX in=d1 -> d2 ParentNotGranted
        a crash -> d1 EX
        d2 take EX in=d1 -> d2 EX
        """);

    [Fact]
    public void A_parent_does_not_go_before_its_children() => LockScript.Check("""
        a take CW -> a CW
        a1 take CW in=a -> a1 CW
        a2 take EX in=a1 -> a2 EX
        a release Alone -> a HasChildren
        a release Children -> a Done, a1 Released, a2 Released
        a1 take CW in=a -> a1 CW
        a end -> a1 Released
        locks -> 0
        """);
}
