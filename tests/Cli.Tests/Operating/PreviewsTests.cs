using Ocf.Cli;
using Ocf.Resources;

namespace Ocf.Tests.Operating;

/// <summary>A harmful command asks a person, and only warns a script.</summary>
public sealed class PreviewsTests
{
    [Theory]
    [InlineData(false, "", true)]
    [InlineData(true, "y", true)]
    [InlineData(true, "", false)]
    [InlineData(true, "no", false)]
    public void Only_a_person_can_stop_it(bool mayAsk, string typed, bool goesOn)
    {
        using var error = new StringWriter();
        var terminal = new Terminal(TextWriter.Null, error) { MayPrompt = mayAsk, Input = new StringReader(typed) };
        Consequence[] found = [new("quorum", "lose its quorum", true)];
        Assert.Equal(goesOn, Xunit.Record.Exception(() => DryRunRunner.Confirm("leave b", found, terminal)) is null);
        Assert.StartsWith("warning: leave b: the cluster will lose its quorum", error.ToString());
    }
}
