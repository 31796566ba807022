namespace Ocf.Tests.Locks;

/// <summary>Paper 4.5: the flags of requests, their errors, and how they are cancelled.</summary>
public sealed class LockFlagTests
{
    /// <summary>All 36 cells, of which 16 are allowed.</summary>
    [Theory]
    [InlineData("NL", "CR CW PR PW EX")]
    [InlineData("CR", "CW PR PW EX")]
    [InlineData("CW", "PR PW EX")]
    [InlineData("PR", "CW PW EX")]
    [InlineData("PW", "EX")]
    [InlineData("EX", "")]
    public void Only_a_conversion_upwards_can_be_queued(string held, string allowed)
    {
        foreach (var mode in LockScript.Modes)
            LockScript.Check($"""
                a take {held} -> a {held}
                a to {mode} QueueConversion -> a {(allowed.Contains(mode) ? mode : "Invalid")}
                """);
    }

    /// <summary>All 36 cells. A conversion that does not write the value reads it.</summary>
    [Theory]
    [InlineData("NL", "")]
    [InlineData("CR", "")]
    [InlineData("CW", "")]
    [InlineData("PR", "")]
    [InlineData("PW", "NL CR CW PR PW")]
    [InlineData("EX", "NL CR CW PR PW EX")]
    public void Only_a_writer_that_converts_downwards_leaves_a_value(string held, string writing)
    {
        foreach (var mode in LockScript.Modes)
            LockScript.Check($"""
                b take EX -> b EX
                b to NL value=v1 -> b NL v1
                a take {held} -> a {held} v1
                a to {mode} value=v2 -> a {(writing.Contains(mode) ? $"{mode} v2" : "Invalid")}
                a to {mode} -> a {mode} {(writing.Contains(mode) ? "v2" : "v1")}
                """);
    }

    [Fact]
    public void A_request_that_makes_no_sense_is_refused_and_changes_nothing() => LockScript.Check("""
        a take EX name= -> a Invalid
        a take EX QueueConversion -> a Invalid
        a take EX DemoteOnDeadlock -> a Invalid
        a take EX InvalidateValue -> a Invalid
        a take CR Expedite -> a Invalid
        a take NL Expedite try -> a Invalid
        a take EX OrProtectedRead OrConcurrentWrite -> a Invalid
        a take EX range=5..4 -> a Invalid
        locks -> 0
        a take PR -> a PR
        a to EX DemoteOnDeadlock try -> a Invalid
        a to NL Expedite -> a Invalid
        a to NL InvalidateValue -> a Invalid
        b take CW try -> b Busy
        """);

    [Fact]
    public void A_lock_has_one_request_at_a_time() => LockScript.Check("""
        a to EX -> a NotFound
        a take PR -> a PR
        b take PR -> b PR
        b to EX -> a blocks EX
        b to NL -> b InProgress
        b release Alone -> b InProgress
        c take EX -> b blocks EX
        c to NL -> c InProgress
        a end -> b EX, b blocks EX
        a to EX -> a NotFound
        a cancel -> a NotFound
        """);

    [Fact]
    public void Requests_keep_their_order_when_the_master_calls_a_name_back() => LockScript.Check("""
        a take EX -> a EX
        c take EX -> a blocks EX
        b take EX
        a end -> c EX, c blocks EX
        """);

    [Fact]
    public void A_queued_conversion_does_not_pass_another_one() => LockScript.Check("""
        a take PR -> a PR
        b take NL -> b NL
        c take NL -> c NL
        b to EX -> a blocks EX
        c to PR -> c PR, c blocks EX
        c to NL -> c NL
        c to PR QueueConversion
        a end -> b EX, b blocks PR
        b end -> c PR
        """);

    [Fact]
    public void A_request_that_does_not_wait_notifies_the_holders_only_on_request() => LockScript.Check("""
        a take EX -> a EX
        b take PR try -> b Busy
        b take PR try NotifyHolders -> a blocks PR, b Busy
        """);

    [Fact]
    public void A_request_can_pass_the_queue() => LockScript.Check("""
        a take PR -> a PR
        b take EX -> a blocks EX
        c take NL try -> c Busy
        c take NL Expedite -> c NL
        d take CR NoOrder -> d CR, d blocks EX
        e take CW NoOrder
        a end -> e CW, e blocks EX
        f take PW HeadOfQueue
        e end -> f PW, f blocks EX
        """);

    [Fact]
    public void A_conversion_does_not_go_ahead_of_one_that_blocks_it() => LockScript.Check("""
        a take PR -> a PR
        b take PR -> b PR
        c take NL -> c NL
        a to EX -> b blocks EX
        c to EX HeadOfQueue -> a blocks EX
        b end -> a EX, a blocks EX
        """);

    [Fact]
    public void An_alternative_mode_is_granted_where_the_first_is_not_possible() => LockScript.Check("""
        a take PR -> a PR
        b take CW OrProtectedRead -> b PR
        b end
        a to EX -> a EX
        b take PR OrConcurrentWrite -> a blocks PR
        a to CW -> a CW, b CW
        """);

    [Fact]
    public void A_conversion_can_give_way_or_wait_instead_of_being_refused() => LockScript.Check("""
        a take PR -> a PR
        b take PR -> b PR
        a to EX -> b blocks EX
        b to EX -> b Deadlock
        b to EX NoDeadlockWait -> a blocks EX
        b cancel -> b Done, b Cancelled
        b to EX DemoteOnDeadlock -> a EX, a blocks EX
        a to NL value=v1 -> a NL v1, b EX demoted v1
        """);

    [Fact]
    public void A_holder_is_notified_once_of_each_stronger_mode() => LockScript.Check("""
        a take EX -> a EX
        b take PR -> a blocks PR
        c take PR
        d take CR
        e take CW -> a blocks CW
        f take EX -> a blocks EX
        """);

    /// <summary>Also while the name is called back, and after a recovery.</summary>
    [Fact]
    public void A_holder_can_be_notified_of_each_request_with_its_signal() => LockScript.Check("""
        a take PR NotifyOfEach -> a PR
        c take EX signal=1 -> a blocks EX 1
        b take EX signal=2 -> a blocks EX 2
        d take PR signal=3
        c end
        view -> a blocks EX 2
        e take EX signal=4 -> a blocks EX 4
        """);

    [Fact]
    public void A_cancelled_request_has_one_outcome() => LockScript.Check("""
        a take PR -> a PR
        a cancel -> a Done
        b take EX -> a blocks EX
        b cancel -> b Done, b Cancelled
        locks -> 1
        b take PR -> b PR
        b to EX
        b cancel -> b Done, b Cancelled
        a to EX try -> a Busy
        b to EX
        b release All -> b Released, b Released, b Done
        a to EX try -> a EX
        """);

    [Fact]
    public void A_client_can_end_a_deadlock_that_it_has_found() => LockScript.Check("""
        a take PR -> a PR
        b take PR -> b PR
        b to EX -> a blocks EX
        b cancel deadlock -> b Done, b Deadlock
        a to EX try -> a Busy
        """);

    [Fact]
    public void A_grant_that_is_under_way_wins_against_the_cancellation() => LockScript.Check("""
        a1 open masters=1 -> a1 NL
        a take NL in=a1 -> a NL
        a to EX,
        a cancel -> a Done, a EX
        """);

    [Fact]
    public void A_writer_can_mark_the_value_as_stale() => LockScript.Check("""
        a take EX -> a EX
        a to EX value=v1 -> a EX v1
        a to NL InvalidateValue -> a NL v1 stale
        view
        b take PW -> b PW v1 stale
        b to PR value=v2 -> b PR v2
        """);

    [Fact]
    public void Ranges_exclude_each_other_where_they_overlap() => LockScript.Check("""
        a1 take EX range=0..4 -> a1 EX
        a2 take EX range=3..5 -> a2 EX
        b1 take EX range=5..6 -> a2 blocks EX
        b2 take EX range=6..9 -> b2 EX
        a2 end -> b1 EX
        view
        c take PR range=4..4 try -> c Busy
        c take PR try -> c Busy
        """);
}
