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
        var terminal = new Terminal(TextWriter.Null, error) { MayAsk = mayAsk, Input = new StringReader(typed) };
        Consequence[] found = [new("quorum", "lose its quorum", true)];
        Assert.Equal(goesOn, Xunit.Record.Exception(() => Previews.Confirm("leave b", found, terminal)) is null);
        Assert.StartsWith("warning: leave b: the cluster will lose its quorum", error.ToString());
    }

    [Fact, Slow]
    public void A_script_on_a_terminal_goes_on_without_an_answer()
    {
        using var error = new StringWriter();
        using var silent = new StreamReader(new System.IO.Pipelines.Pipe().Reader.AsStream());
        var terminal = new Terminal(TextWriter.Null, error)
        {
            MayAsk = true, MayBeUnattended = () => true, Input = silent,
        };
        Previews.Confirm("leave b", [new("quorum", "lose its quorum", true)], terminal);
        Assert.EndsWith("Continue? [y/N] no answer, going on\n", error.ToString());
    }
}
