using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>A rule over dates is looked at again when it may say something else, and not before.</summary>
public sealed class DateChangesTests
{
    [Theory]
    [InlineData("date gt 2024-01-01", "2024-01-01", "2024-01-01T00:00:01")]
    [InlineData("date gt 2024-01-01", "2024-01-02", null)]
    [InlineData("date lt 2024-01-03", "2024-01-01", "2024-01-03")]
    [InlineData("date in_range 2024-01-02 to 2024-01-03", "2024-01-01", "2024-01-02")]
    [InlineData("date in_range 2024-01-02 to 2024-01-03", "2024-01-02", "2024-01-03T00:00:01")]
    [InlineData("date-spec hours=9-16 weekdays=1-5", "2024-01-01T08:59:59", "2024-01-01T09:00:00")]
    [InlineData("date-spec hours=9-16 weekdays=1-5", "2024-01-05T10:00:00", "2024-01-05T17:00:00")]
    [InlineData("date-spec hours=9-16 weekdays=1-5", "2024-01-05T17:00:00", "2024-01-08T09:00:00")]
    [InlineData("date-spec monthdays=1", "2024-02-01T12:00:00", "2024-02-02")]
    [InlineData("pingd lt 1 and (date lt 2024-01-03 or date lt 2024-01-02)", "2024-01-01", "2024-01-02")]
    public void The_next_change_is_known(string text, string now, string? next)
    {
        var rule = RuleText.Read(text.Split(' '));
        Assert.NotNull(rule);
        Assert.Equal(
            next, DateChanges.FindNextChange(SecondsOf(now), rule) is { } moment ? CivilTime.Format(moment) : null);
    }

    private static long SecondsOf(string date) =>
        new DateTimeOffset(DateTime.Parse(date), TimeSpan.Zero).ToUnixTimeSeconds();
}
