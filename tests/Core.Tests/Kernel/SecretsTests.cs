using Ocf.Kernel;

namespace Ocf.Tests.Kernel;

public sealed class SecretsTests
{
    [Theory]
    [InlineData("mount -o user=bob --password hunter2 /srv", "mount -o user=bob --password (a secret) /srv")]
    [InlineData("host=db password='hunter 2' port=5432", "host=db password=(a secret) port=5432")]
    [InlineData("postgres://bob:hunter2@db/shop", "postgres://bob:(a secret)@db/shop")]
    [InlineData("PGPASSWORD=hunter2 psql", "PGPASSWORD=(a secret) psql")]
    [InlineData("the password is wrong for http://db/a@b", "the password is wrong for http://db/a@b")]
    public void A_password_within_a_text_is_masked_once(string text, string masked)
    {
        Assert.Equal(masked, Secrets.Mask(text));
        Assert.Equal(masked, Secrets.Mask(masked));
    }

    [Theory]
    [InlineData("port", "5432", true)]
    [InlineData("ip", "10.0.0.1/24", true)]
    [InlineData("directory", "/srv/web", true)]
    [InlineData("passcode", "1234", false)]
    [InlineData("options", "-p hunter2", false)]
    public void A_reader_sees_only_what_cannot_be_a_secret(string name, string value, bool isShown) =>
        Assert.Equal(isShown, Secrets.IsHarmless(name, value));

    [Fact]
    public void A_finding_masks_the_error_that_it_quotes()
    {
        var finding = new FindingKind("a", "cannot log in: {error}", "fix {error}").Of("refused token=hunter2 {x}");
        Assert.Equal("cannot log in: refused token=(a secret) {x}", finding.Text);
        Assert.DoesNotContain("hunter2", $"{finding.Remedy} {finding.Arguments[0].Value}");
    }
}
