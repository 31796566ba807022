namespace Ocf.Tests.Locks;

/// <summary>A value is stale if a change may be lost, and only then. Each node is the master in turn.</summary>
public sealed class StaleValueTests
{
    [Fact]
    public void A_value_that_nobody_could_write_outlives_its_master() => LockScript.Check("""
        a take NL -> a NL
        b take EX -> b EX
        b to NL value=v1 -> b NL v1
        rest
        c take CR -> c CR v1
        a end
        b crash
        c to PR -> c PR v1
        """);

    [Fact]
    public void A_holder_gets_a_copy_of_a_value_that_it_never_read() => LockScript.Check("""
        a take NL -> a NL
        b take EX -> b EX
        b to NL value=v1 -> b NL v1
        rest
        view
        b crash
        a to PR -> a PR v1
        """);

    [Fact]
    public void A_writer_that_is_lost_with_the_master_leaves_a_stale_value() => LockScript.Check("""
        a take EX -> a EX
        a to NL value=v1 -> a NL v1
        b take NL -> b NL v1
        rest
        b to EX -> b EX v1
        rest
        b crash
        a to PR -> a PR v1 stale
        """);

    [Fact]
    public void A_writer_on_the_master_waits_until_the_witnesses_have_resigned() => LockScript.Check("""
        a1 open masters=1 -> a1 NL
        b1 join -> b1 NL
        a take EX in=a1 -> a EX
        a to NL value=v1 -> a NL v1
        rest
        b take EX in=b1,
        b crash
        a to PR -> a PR v1
        """);

    [Fact]
    public void A_witness_that_ends_lets_the_writer_in() => LockScript.Check("""
        a1 open masters=1 -> a1 NL
        b1 join -> b1 NL
        a take NL in=a1 -> a NL
        b take EX in=b1,
        a to PR,
        a end -> a Lost, b EX
        """);

    [Theory]
    [InlineData("c end", "")]
    [InlineData("c die", " stale")]
    public void A_writer_may_end_before_the_new_master_has_asked_for_it(string end, string stale) =>
        LockScript.Check($"""
            a take NL -> a NL
            b take NL -> b NL
            c take EX -> c EX
            c to EX value=v1 -> c EX v1
            b crash
            {end}
            a to PR -> a PR v1{stale}
            """);

    [Theory]
    [InlineData("c end", "")]
    [InlineData("c die", " stale")]
    public void The_end_of_a_writer_may_be_under_way_when_the_view_changes(string end, string stale) =>
        LockScript.Check($"""
            b take NL -> b NL
            c take EX -> c EX
            c to EX value=v1 -> c EX v1
            {end},
            view
            b to PR -> b PR v1{stale}
            """);

    /// <summary>A contact can be back before the view is renewed.</summary>
    [Fact]
    public void A_release_does_not_pass_a_value_that_was_lost_with_a_contact() => LockScript.Check("""
        a1 open masters=1 -> a1 NL
        b1 join -> b1 NL
        b take NL in=b1 -> b NL
        a take EX in=a1 -> a EX
        a to EX value=v1 -> a EX v1
        a to EX value=v2,
        lose
        a end -> a Lost
        view
        b to PR -> b PR v1 stale
        """);

    [Fact]
    public void A_value_that_never_reached_its_master_leaves_the_old_one_stale() => LockScript.Check("""
        b take NL -> b NL
        c take EX -> c EX
        c to EX value=v1 -> c EX v1
        view
        c to EX value=v2,
        c end -> c Lost
        b to PR -> b PR v1 stale
        """);
}
