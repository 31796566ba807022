using Ocf.Real;

namespace Ocf.Tests;

public sealed class AccountsTests
{
    [Fact]
    public Task Users_and_groups_are_found_or_known_to_be_missing() => Polling.UntilAsync(
        () => Accounts.FindUser("root") == new Account(0, "root") && Accounts.FindGroup("root")?.Number == 0
            && Accounts.FindGroup("no-such-group") == new Account() && Accounts.GetUserName(0) == "root",
        "all three are answered");

    [Fact]
    public async Task A_lookup_that_hangs_has_one_thread_and_leaves_the_last_answer()
    {
        var (key, lookups) = ($"{Guid.NewGuid()}", 0);
        var answers = new SemaphoreSlim(0);
        Assert.Null(Accounts.LookUpCached(key, LookUp));
        Assert.Null(Accounts.LookUpCached(key, LookUp));
        answers.Release();
        await Polling.UntilAsync(() => Accounts.LookUpCached(key, LookUp) is not null, "the late answer is taken");
        Assert.Equal(new Account(1), Accounts.LookUpCached(key, LookUp));
        Assert.InRange(lookups, 1, 2);
        answers.Release();

        Account LookUp()
        {
            var number = Interlocked.Increment(ref lookups);
            answers.Wait();
            return new Account((uint)number);
        }
    }
}
