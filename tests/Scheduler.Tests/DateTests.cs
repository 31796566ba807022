using Ocf.Pacemaker;

namespace Ocf.Tests;

/// <summary>The forms of ISO 8601 in rules and in <c>--set-datetime</c>.</summary>
public sealed class DateTests
{
    [Theory]
    [InlineData("2005-001", "2005-01-01 00:00:00Z")]
    [InlineData("2024-366T12:30:00Z", "2024-12-31 12:30:00Z")]
    [InlineData("2024060", "2024-02-29 00:00:00Z")]
    [InlineData("2009-W01-1", "2008-12-29 00:00:00Z")]
    [InlineData("2009-W53-7 08:00:00 +02:00", "2010-01-03 06:00:00Z")]
    [InlineData("1969-001", "1969-01-01 00:00:00Z")]
    [InlineData("2023-366", null)]
    [InlineData("2010-W53-1", null)]
    public void Ordinal_and_week_dates_are_read(string text, string? expected) =>
        Assert.Equal(expected, Durations.Date(text)?.ToString("u"));
}
