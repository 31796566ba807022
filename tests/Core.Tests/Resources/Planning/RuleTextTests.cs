using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>Rules as administrators write them.</summary>
public sealed class RuleTextTests
{
    [Theory]
    [InlineData("pingd lt 1 or not_defined pingd")]
    [InlineData("(rack eq a or rack eq b) and defined ssd")]
    [InlineData("load gt number 0.5")]
    [InlineData("date gt 2026-12-24 and date lt 2026-12-27T12:30:00")]
    [InlineData("date in_range 2024-02-29 to 2024-03-01")]
    [InlineData("date in_range to 2026-12-24")]
    [InlineData("date-spec hours=9-16 weekdays=1-5 or pingd lt 1")]
    [InlineData("version gte version 2.1.3 and kind ne string integer")]
    public void A_rule_is_written_as_it_was_read(string text) => Assert.Equal(text, Again(text));

    [Theory]
    [InlineData("defined a and defined b or defined c", "(defined a and defined b) or defined c")]
    [InlineData("((defined a))", "defined a")]
    [InlineData("(a eq 1)or(b eq 2)", "a eq 1 or b eq 2")]
    [InlineData("date gt 2026-12-24T00:00Z", "date gt 2026-12-24")]
    [InlineData("date in_range 2024-01-31 to duration months=1", "date in_range 2024-01-31 to 2024-02-29")]
    [InlineData(
        "date in_range 2023-12-24T18:00 to duration days=1 hours=30",
        "date in_range 2023-12-24T18:00:00 to 2023-12-27")]
    public void What_binds_more_tightly_gets_brackets(string text, string written)
    {
        Assert.Equal(written, Again(text));
        Assert.Equal(written, Again(written));
    }

    [Theory]
    [InlineData("")]
    [InlineData("defined")]
    [InlineData("pingd lt")]
    [InlineData("pingd less 1")]
    [InlineData("defined a and")]
    [InlineData("(defined a")]
    [InlineData("defined a) or defined b")]
    [InlineData("defined a defined b")]
    [InlineData("date gt 2026-02-29")]
    [InlineData("date gt tomorrow")]
    [InlineData("date in_range 2026-12-24")]
    [InlineData("date in_range to duration days=1")]
    [InlineData("date in_range 2026-12-24 to duration moons=1")]
    [InlineData("date-spec")]
    [InlineData("date-spec hour=9")]
    public void What_is_no_rule_is_refused(string text) => Assert.Null(RuleText.Read(text.Split(' ')));

    private static string? Again(string text) =>
        RuleText.Read(text.Split(' ')) is { } rule ? RuleText.Write(rule) : null;
}
