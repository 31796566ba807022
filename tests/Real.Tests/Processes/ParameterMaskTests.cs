using Ocf.Real;

namespace Ocf.Tests;

public sealed class ParameterMaskTests
{
    [Theory]
    [InlineData("device", "/dev/sdb1", "Couldn't find [/dev/sdb1]", "Couldn't find [/dev/sdb1]")]
    [InlineData("keyfile", "/etc/sesame", "Couldn't find [/etc/sesame]", "Couldn't find [(a secret)]")]
    [InlineData("volume", "data", "no database in data", "no database in $volume")]
    [InlineData("retries", "1", "exit code 1", "exit code 1")]
    [InlineData("password", "sesame", "mysql -psesame", "mysql -p(a secret)")]
    [InlineData("password", "apc", "apcupsd refuses apc", "apcupsd refuses (a secret)")]
    [InlineData("password", "", "no password", "no password")]
    [InlineData("password", "abab", "ababab!", "(a secret)!")]
    [InlineData("key", "first\nsecond", "bad: second", "bad: (a secret)")]
    [InlineData("url", "db://u:sesame@h", "db://u:sesame@h refuses sesame", "$url refuses (a secret)")]
    [InlineData("options", "host=h password='a b c'", "wrong: a b c", "wrong: (a secret)")]
    public void A_value_is_replaced(string name, string value, string message, string expected) =>
        Assert.Equal(expected, ParameterMask.Apply(message, [new(name, value)]));

    [Fact]
    public void So_is_one_that_was_cut_off() =>
        Assert.EndsWith(" (a secret)", ParameterMask.Apply("sesa".PadLeft(400), [new("password", "sesame")]));
}
