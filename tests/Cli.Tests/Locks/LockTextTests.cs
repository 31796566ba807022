using Ocf.Cli;
using Ocf.Client;
using Ocf.Locks;

namespace Ocf.Tests;

/// <summary>What <c>ocf lock explain</c> says.</summary>
public sealed class LockTextTests
{
    private static readonly LockEntry Holder = new(
        "a", "n1", "backup (process 7)", LockMode.ProtectedRead, null, 12, TimeSpan.Zero, "");

    private static readonly LockEntry Writer = new(
        "a", "n2", "report (process 9)", null, LockMode.Exclusive, 0, TimeSpan.FromSeconds(12), "");

    private static readonly LockEntry Reader =
        Writer with { Node = "n3", Wanted = LockMode.ProtectedRead, Waits = TimeSpan.FromSeconds(2) };

    [Fact]
    public void Each_waiting_client_has_its_reason() => Assert.Equal(
        [
            "backup (process 7) on n1 has 'a' in mode protected-read, with token 12.",
            "report (process 9) on n2 has waited 12.0 s for mode exclusive, because backup (process 7) on n1 has the "
            + "lock.",
            "report (process 9) on n3 has waited 2.00 s for mode protected-read, because others have waited longer.",
        ],
        LockText.Explain("a", new LockList([Reader, Holder, Writer], [])));

    [Fact]
    public void A_recovery_is_the_reason_of_all() => Assert.Equal(
        [
            "report (process 9) on n2 has waited 12.0 s for mode exclusive, because no lock is granted until n1 and n3 "
            + "are known to be off.",
        ],
        LockText.Explain("a", new LockList([Writer], ["n1", "n3"])));

    [Fact]
    public void A_cluster_that_is_too_young_for_locks_is_the_reason_of_all() => Assert.Contains(
        "until all nodes have been members at once",
        LockText.DescribeWaitReason(Writer, new LockList([Writer], [], true)));

    /// <summary>The reader waits behind the writer, and has what the holder wants.</summary>
    [Fact]
    public void A_cycle_of_clients_is_named_if_it_lasts()
    {
        LockEntry[] entries =
        [
            Holder, Writer, Reader,
            Reader with { Name = "b", Number = 2, Mode = LockMode.Exclusive, Wanted = null },
            Holder with { Name = "b", Number = 2, Mode = null, Wanted = LockMode.Exclusive, Waits = Reader.Waits },
        ];
        var (all, none) = (new LockList(entries, []), new LockList([], []));
        Assert.Equal(
            [
                "These requests wait for each other until one of the clients releases a lock:",
                "  report (process 9) on n2 has waited 12.0 s for 'a', because backup (process 7) on n1 has the lock.",
                "  backup (process 7) on n1 has waited 2.00 s for 'b', because report (process 9) on n3 has the lock.",
                "  report (process 9) on n3 has waited 2.00 s for 'a', because others have waited longer.",
            ],
            DeadlockText.Explain(all, all, none));
        Assert.Equal(
            ["No clients wait for each other now."], DeadlockText.Explain(new LockList(entries[1..], []), all, none));
    }

    [Fact]
    public void A_lock_without_clients_is_no_error() =>
        Assert.Equal(["No client has or wants 'a'."], LockText.Explain("a", new LockList([], [])));
}
