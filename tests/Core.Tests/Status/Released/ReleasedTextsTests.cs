using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>The sentences are those of release 0.3.0.</summary>
public sealed class ReleasedTextsTests
{
    [Theory]
    [InlineData(
        "bob has fencing disarmed, so no resource is monitored or recovered; after the work run: ocf fence arm",
        "fencing-disarmed", "")]
    [InlineData("bob: alice runs another configuration", "other", "")]
    [InlineData("bob has a full disk", "other", "")]
    public void A_sentence_keeps_its_words_and_gets_a_code(string sentence, string code, string subject)
    {
        var finding = LegacyFindingConverter.FromSentence(sentence);
        Assert.Equal((sentence, code, "bob", subject), (finding.Sentence, finding.Code, finding.Node, finding.Subject));
    }

    [Fact]
    public void A_shared_sentence_gets_a_code_and_does_not_name_its_reporter()
    {
        const string Fact = "the deleted web could not be stopped on alice (busy): stop it by hand";
        var finding = LegacyFindingConverter.FromSentence($"bob knows that {Fact}");
        Assert.Equal(
            (Fact, "deleted-resource-stop-failed", "bob", "web"),
            (finding.Sentence, finding.Code, finding.Node, finding.Subject));
        Assert.Equal($"bob knows that {Fact}", LegacyFindingConverter.ToSentence(finding));
    }

    [Fact]
    public void What_several_members_know_is_listed_once()
    {
        var facts = HealthFacts.None with
        {
            Warnings = ["a knows that c is locked", "b knows that c is locked", "a is slow", "b is slow"],
        };
        Assert.Equal(
            [FindingForm.Shared, FindingForm.Predicate, FindingForm.Predicate],
            new ClusterSnapshot(new StatusTold([], []), facts).Findings.Select(each => each.Form));
    }
}
