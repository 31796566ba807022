namespace Ocf.Tests.Locks;

/// <summary>Paper 4.5: persistent locks outlive their clients.</summary>
public sealed class OrphanTests
{
    [Fact]
    public void A_client_on_the_same_node_adopts_an_orphan() => LockScript.Check("""
        a take EX Persistent -> a EX
        a to EX value=v1 -> a EX v1
        c take EX Adopt -> c NotFound
        a die
        view
        b take PR
        d take EX Adopt -> d NotFound
        c take PR Adopt -> c Busy
        c take EX Adopt -> c EX v1, c blocks PR
        c end -> b PR v1
        """);

    [Fact]
    public void A_request_that_waits_leaves_no_orphan() => LockScript.Check("""
        a take PR Persistent -> a PR
        b take PR Persistent -> b PR
        b to EX -> a blocks EX
        c take EX Persistent -> b blocks EX
        c die
        b die -> b Lost
        a end
        locks -> 1
        d take PR Adopt -> d PR, d blocks EX
        """);

    [Fact]
    public void A_purge_releases_the_orphans_that_it_names() => LockScript.Check("""
        a take EX Persistent -> a EX
        a to EX value=v1 -> a EX v1
        c take EX Persistent name=p -> c EX
        e take EX Persistent name=q -> e EX
        a die
        c die
        b take PR
        d purge on=1 -> d purged 0
        d purge on=7 -> d Invalid
        d purge name=q -> d purged 0
        d purge of=a -> b PR v1 stale, d purged 1
        d purge -> d purged 1
        locks -> 2
        """);

    [Fact]
    public void An_orphan_keeps_its_parent_and_its_lockspace() => LockScript.Check("""
        a open -> a NL
        a1 take CW in=a -> a1 CW
        a2 take EX in=a1 Persistent -> a2 EX
        a3 take EX in=a name=p -> a3 EX
        a end -> a1 Released, a2 Released, a3 Released
        b purge -> b purged 0
        b join -> b NL
        b1 take EX in=b try -> b1 Busy
        b end
        c join -> c NL
        c1 take CW in=c -> c1 CW
        c2 take EX in=c1 Adopt Persistent -> c2 EX
        locks -> 3
        c die
        b join -> b NL
        b purge in=b -> b purged 2
        locks -> 1
        """);

    [Fact]
    public void An_orphan_ends_with_its_node() => LockScript.Check("""
        a take EX Persistent -> a EX
        a die
        b take EX
        a crash -> b EX
        """);
}
