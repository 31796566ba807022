using CsCheck;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using static Ocf.Tests.TestPictures;

namespace Ocf.Tests.Nodes;

/// <summary>Which nodes should be in a view with each other, by what they hear and say.</summary>
public sealed class ContactsTests
{
    private static readonly Instant Late = new(TimeSpan.TicksPerDay);

    [Fact]
    public void A_booting_node_heard_by_one_member_first_does_not_take_the_place_of_another() =>
        // 0 and 2 are in a view; 1 boots, and 2 does not hear it yet.
        AssertGroup("02", Of(0, "12", "0", "0"), ViewOf("02", 3));

    [Fact]
    public void Of_two_nodes_without_contact_the_younger_is_excluded()
    {
        var picture = Of(1, "13", "023", "13", "012");
        AssertGroup("123", picture, ViewOf("1230", 4));
        AssertGroup("013", picture, ViewOf("0123", 4));
    }

    [Fact]
    public void A_restarted_member_counts_as_a_new_node()
    {
        var view = ViewOf("0123", 4);
        var members = view.Members.Select(member => member with { Incarnation = member.Node.Index == 0 ? 7u : 1u });
        AssertGroup("123", Of(1, "13", "023", "13", "012"), view with { Members = [.. members] });
    }

    [Fact]
    public void A_booting_node_joins_the_larger_view()
    {
        // 0 boots; 1 has missed the view of 2 and 3, and does not hear 3.
        var picture = Of(0, "123", "02", "013", "02");
        AssertGroup("023", picture.With((said, node) => said with { Beacon = node < 2 ? 0 : 9UL << 8 | 2 }), null);
    }

    [Fact]
    public void The_better_connected_side_of_a_broken_link_stays_together() =>
        AssertGroup("123", Of(1, "1", "023", "13", "12"), null);

    [Fact]
    public void Two_members_that_lose_contact_have_time_to_find_it_again()
    {
        var (contacts, view) = (Contacts(0, 3), ViewOf("012", 3));
        var apart = Of(0, "12", "0", "0");
        Assert.Equal(Set("012"), Group(contacts, apart, view, default));
        Assert.Equal(Set("12"), contacts.MembersWithLinksInGracePeriod);
        Assert.Equal(Set("012"), Group(contacts, apart, view, default(Instant) + TimeSpan.FromSeconds(2)));
        Assert.Equal(Set("01"), Group(contacts, apart, view, Late));
        Assert.True(contacts.MembersWithLinksInGracePeriod.IsEmpty);
    }

    // For each node the nodes of which it loses many heartbeats; 2 and 3 have lost contact.
    [Theory]
    [InlineData(0, "3", "3", "", "", "3", "0124")]
    [InlineData(0, "", "", "", "0124", "", "0124")]
    [InlineData(3, "3", "3", "", "", "3", "3")]
    [InlineData(0, "4", "4", "4", "4", "", "01234")]
    [InlineData(0, "", "", "", "1", "", "01234")]
    [InlineData(0, "1234", "234", "34", "4", "", "01234")]
    public void A_node_that_lost_contact_and_has_bad_links_to_most_members_is_out_of_contact_with_all(
        int self, string doubts0, string doubts1, string doubts2, string doubts3, string doubts4, string group)
    {
        string[] doubts = [doubts0, doubts1, doubts2, doubts3, doubts4];
        var picture = Of(self, "1234", "0234", "014", "014", "0123")
            .With((said, node) => said with { Doubts = Set(doubts[node]) });
        AssertGroup(group, picture, ViewOf("01234", 5), new Instant(0));
    }

    /// <summary>
    /// 0 and 6 have lost contact, and others lose many heartbeats of 0. If the older one stayed, a healthy node would
    /// be fenced: seed 5078958 of generated clusters. The broken link counts as one of the bad links.
    /// </summary>
    [Theory]
    [InlineData("0", "0", "123456")]
    [InlineData("0", "", "123456")]
    [InlineData("", "", "012345")]
    public void Of_two_nodes_without_contact_the_one_with_several_bad_links_is_excluded(
        string doubts1, string doubts2, string group)
    {
        var picture = Of(1, "12345", "023456", "013456", "012456", "012356", "012346", "12345").With(
            (said, node) => said with { Doubts = Set(node == 1 ? doubts1 : node == 2 ? doubts2 : "") });
        AssertGroup(group, picture, ViewOf("0123456", 7));
    }

    [Fact]
    public void While_an_earlier_release_is_a_member_bad_links_exclude_no_node()
    {
        var picture = Of(0, "1234", "0234", "014", "014", "0123")
            .With((said, node) => said with { Doubts = node is 2 or 3 ? NodeSet.Empty : Set("3") });
        AssertGroup("01234", picture, ViewOf("01234", 5) with { Level = 1 }, new Instant(0));
    }

    // The nodes that say that their own disk is slow; 4 is lost.
    [Theory]
    [InlineData(1, "0", 2, "123")]
    [InlineData(0, "0", 2, "0123")]
    [InlineData(1, "01", 2, "0123")]
    [InlineData(1, "0", 1, "0123")]
    public void A_node_with_a_slow_disk_is_left_out_if_a_member_is_lost_and_the_others_are_a_majority(
        int self, string slow, int level, string group)
    {
        var picture = Of(self, "123", "023", "013", "012", "").With(
            (said, node) => Set(slow).Contains(new NodeId((byte)node)) ? said with { Doubts = Set($"{node}") } : said);
        AssertGroup(group, picture, ViewOf("01234", 5) with { Level = level });
    }

    [Fact]
    public void A_member_with_a_slow_disk_does_not_lead()
    {
        var picture = Of(1, "12", "02", "01")
            .With((said, node) => said with { Newest = 2, Doubts = node == 0 ? Set("0") : NodeSet.Empty });
        var contacts = Contacts(1, 3);
        Assert.Equal(Set("012"), Group(contacts, picture, ViewOf("012", 3), default));
        Assert.Equal(new NodeId(1), contacts.ChooseLeader(Set("012")));
    }

    /// <summary>The oldest one could only propose a view without the member that does not hear it.</summary>
    [Fact]
    public void The_oldest_member_in_contact_with_all_others_leads()
    {
        var contacts = Contacts(1, 3);
        var picture = Of(1, "1", "02", "1").With((said, _) => said with { Newest = 2 });
        Assert.Equal(Set("012"), Group(contacts, picture, ViewOf("012", 3), default));
        Assert.Equal(new NodeId(1), contacts.ChooseLeader(Set("012")));
    }

    /// <summary>To the others it is no member, so they wait for the lead of the node that waits for it.</summary>
    [Fact]
    public void A_member_that_never_installs_the_view_does_not_lead()
    {
        var contacts = Contacts(1, 3);
        var picture = Of(1, "12", "02", "01")
            .With((said, node) => said with { Newest = 2, Beacon = node == 0 ? 8UL << 8 : 0 });
        _ = Group(contacts, picture, ViewOf("012", 3), default);
        Assert.Equal(new NodeId(0), contacts.ChooseLeader(Set("012")));
        _ = Group(contacts, picture, ViewOf("012", 3), Late);
        Assert.Equal(new NodeId(1), contacts.ChooseLeader(Set("012")));
    }

    // For each node the nodes that it refuses.
    [Theory]
    [InlineData("2", "", "", "", "01 3")]
    [InlineData("", "0", "", "", "0123")]
    [InlineData("", "0", "0", "", "0")]
    public void One_older_member_excludes_a_node_but_an_older_one_only_half_of_the_others(
        string refuses0, string refuses1, string refuses2, string refuses3, string group)
    {
        string[] refuses = [refuses0, refuses1, refuses2, refuses3];
        var picture = Of(0, "123", "023", "013", "012")
            .With((said, node) => said with { Refuses = Set(refuses[node]) });
        AssertGroup(group.Replace(" ", ""), picture, ViewOf("0123", 4));
    }

    [Fact]
    public void A_group_contains_its_owner_and_only_nodes_in_contact_with_each_other() =>
        Gen.Select(Gen.ULong[0, 255].Array[8], Gen.Byte[0, 7], Gen.Byte[0, 7].Array[0, 8]).Sample((hears, self, aged) =>
        {
            var sets = hears.Select((bits, i) => new NodeSet(bits) - new NodeId((byte)i)).ToArray();
            var picture = Of(new NodeId(self), sets);
            var view = aged.Contains(self) ? ViewOf(string.Concat(aged.Distinct()), 8) : null;
            var contacts = Contacts(self, 8);
            _ = Group(contacts, picture, view, default);
            var group = Group(contacts, picture, view, Late);
            var known = (group & picture.Hears) + picture.Self;
            return group.Contains(picture.Self) && known.ToArray().All(left => known.ToArray().All(right =>
                left == right || (sets[left.Index].Contains(right) && sets[right.Index].Contains(left))));
        });

    /// <summary>
    /// Asks twice, so that members without contact have had their time, unless another moment is given.
    /// </summary>
    private static void AssertGroup(string expected, Connectivity picture, View? view, Instant? at = null)
    {
        var contacts = Contacts(picture.Self.Index, picture.Said.Length);
        _ = Group(contacts, picture, view, default);
        Assert.Equal(Set(expected), Group(contacts, picture, view, at ?? Late));
    }

    private static ContactGraph Contacts(int self, int nodes) =>
        new(new NodeId((byte)self), TestConfiguration.Of(nodes, new QuorumOptions()));

    private static NodeSet Group(ContactGraph contacts, Connectivity picture, View? view, Instant now)
    {
        var isSpent = view is not null && !picture.Reachable.Contains(view.Nodes);
        if (view is not null)
            picture = picture.With((said, node) =>
                said.Beacon == 0 && view.IncarnationOf(new NodeId((byte)node)) == said.Incarnation
                    ? said with { Beacon = view.Id.Packed }
                    : said);
        contacts.Update(now, picture, view, picture.Said[picture.Self.Index].Refuses, isSpent, new Effects());
        return contacts.FindOwnGroup(out _);
    }

    /// <summary>Its members, oldest first.</summary>
    private static View ViewOf(string members, int configured) => new(
        new ViewId(9, new NodeId((byte)(members[0] - '0'))),
        [.. members.Select((digit, i) => new Member(new NodeId((byte)(digit - '0')), 1, (ulong)i + 1))],
        new ulong[configured],
        2);
}
