using Ocf.Client;

namespace Ocf.Tests;

/// <summary>A program that wants only the changes of the membership.</summary>
public sealed class MembershipChangeTests
{
    /// <param name="views">Each letter is a member, a capital one in its second incarnation. Two have quorum.</param>
    [Theory]
    [InlineData("a,ab,abc,abc,ac", "1 NewMembership +ab -, 2 NewMembership +c -, 3 NewMembership + -b")]
    [InlineData("abc,a,a,abc", "1 NewMembership +abc -, 1 NotPrimary + -, 1 PrimaryRestored + -")]
    [InlineData("abc,a,abC", "1 NewMembership +abc -, 1 NotPrimary + -, 2 NewMembership +c -c")]
    [InlineData(",ab,,A,Ab", "1 NewMembership +ab -, 1 Evicted + -, 2 NewMembership +a -a")]
    public async Task Each_change_is_told_once(string views, string told)
    {
        var changes = await Watch(views).ChangesAsync()
            .Select(each => $"{each.Sequence} {each.Event} +{Names(each.Joined)} -{Names(each.Left)}").ToListAsync();
        Assert.Equal(told, string.Join(", ", changes));
    }

    /// <summary>The flag LOCAL.</summary>
    [Theory]
    [InlineData("ba,bac,ac,aC", "a")]
    [InlineData("ab,a,a,ac", "a; a, without quorum; a")]
    [InlineData(",,ab,Ab,", "no members; a; a; no members")]
    public async Task A_local_watch_tells_of_no_other_node(string views, string told) =>
        Assert.Equal(told, string.Join("; ", await Watch(views).LocalOnlyAsync().ToListAsync()));

    private static IAsyncEnumerable<Membership> Watch(string views) => views.Split(',')
        .Select(view => new Membership("a", 0, view.Length > 1, [.. view.Select(Incarnation)])).ToAsyncEnumerable();

    private static Member Incarnation(char letter) =>
        new($"{char.ToLowerInvariant(letter)}", char.IsUpper(letter) ? 2UL : 1);

    private static string Names(IEnumerable<Member> members) => string.Concat(members.Select(member => member.Name));
}
