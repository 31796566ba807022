using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests;

public sealed class SettingListTests
{
    private static readonly ClusterConfiguration Usual = TestConfiguration.Of(3, new QuorumOptions());

    [Theory]
    [InlineData("postgres://app:sesame@db/shop", true)]
    [InlineData("host=db password = sesame", true)]
    [InlineData("https://pdu/off?token=sesame", true)]
    [InlineData("qemu+ssh://root@host:22/system", false)]
    [InlineData("host=db passfile=/etc/pgpass", false)]
    public void A_password_inside_a_value_is_not_shown(string value, bool isHidden) =>
        Assert.Equal(isHidden ? "(a secret)" : value, new Setting(true, "resources.db.params.target", value).Shown);

    [Fact]
    public void Passwords_are_compared_and_not_shown()
    {
        var shown = With("password", "sesame").All.ToDictionary(each => each.Path, each => each.Shown);
        Assert.Equal("(a secret)", shown["fencing.switch.params.password"]);
        Assert.Equal("sesame", With("ip", "sesame").All.Single(each => each.Path.EndsWith(".ip")).Shown);
        Assert.NotEqual(With("password", "sesame").Hash, With("password", "open").Hash);
    }

    [Fact]
    public void Only_vital_settings_change_the_upper_part_of_the_hash()
    {
        var hash = SettingList.Of(Usual).Hash;
        var slow = SettingList.Of(Usual with { Timing = Usual.Timing with { Token = TimeSpan.FromSeconds(3) } });
        Assert.NotEqual(hash, slow.Hash);
        Assert.True(SettingList.AgreeOnVital(hash, slow.Hash));
        var waiting = SettingList.Of(Usual with { Quorum = new QuorumOptions(WaitForAll: true) });
        Assert.False(SettingList.AgreeOnVital(hash, waiting.Hash));
    }

    [Fact]
    public void The_order_of_devices_does_not_matter()
    {
        var other = Usual.Fencing[0] with { Index = 1, Id = "pdu", Targets = NodeSet.Of(new NodeId(1)) };
        var one = Usual with { Fencing = [Usual.Fencing[0], other] };
        Assert.Equal(SettingList.Of(one).Hash, SettingList.Of(one with { Fencing = [other, Usual.Fencing[0]] }).Hash);
    }

    [Fact]
    public void However_long_a_setting_is_a_page_of_such_fits_a_message()
    {
        var settings = With(new string('n', 9000), new string('\u20ac', 9000)).All;
        var longest = settings.Max(each => each.Path.Length + each.Value.Length);
        Assert.InRange(SettingsTold.MaxSettings * 3 * (longest + 3), 20_000, WireWriter.MaxLength);
    }

    private static SettingList With(string parameter, string value) =>
        SettingList.Of(Usual with { Fencing = [Usual.Fencing[0] with { Parameters = [new(parameter, value)] }] });
}
