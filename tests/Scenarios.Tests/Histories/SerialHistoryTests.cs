using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>
/// Each kind of anomaly is found and called by its name, and a history that has none is not blamed. A line is a
/// transaction: what it has read in each list, and a plus where it appends its own number.
/// </summary>
public sealed class SerialHistoryTests
{
    [Theory]
    [InlineData("", "1 x:+", "2 x:1+ y:+", "3 x:1,2 y:2")]
    [InlineData("", "1 x:+ y:+", "2 x:", "3 y:1")]
    [InlineData("lost update", "1 x:+", "2 x:+")]
    [InlineData("lost update", "1 x:+", "2 x:+", "3 x:1", "4 x:2")]
    [InlineData("write skew", "1 x:+ y:", "2 x: y:+", "3 x:1 y:2")]
    [InlineData("read skew", "1 x:+ y:+", "2 x: y:1")]
    [InlineData("circular information", "1 x:+ y:2", "2 y:+ x:1")]
    [InlineData("dirty read", "1! x:+", "2 x:1")]
    [InlineData("", "1? x:+", "2 x:1")]
    [InlineData("", "1? x:+ y:+", "2 x: y:")]
    [InlineData("read skew", "1? x:+ y:+", "2 x:1 y:")]
    public void An_anomaly_is_found(string expected, params string[] transactions)
    {
        var history = new SerialHistory();
        foreach (var line in transactions)
        {
            var words = line.Split(' ');
            var value = words[0].TrimEnd('!', '?');
            var reads = words.Skip(1).ToDictionary(
                word => word.Split(':')[0],
                word => (IReadOnlyList<string>)word.Split(':')[1].TrimEnd('+')
                    .Split(',', StringSplitOptions.RemoveEmptyEntries));
            string[] appends = [.. words.Where(word => word.EndsWith('+')).Select(word => word.Split(':')[0])];
            history.Add(new ListTransaction(value, reads, appends));
            if (words[0].EndsWith('!')) history.RolledBack(value);
            else if (!words[0].EndsWith('?')) history.Committed(value);
        }

        Assert.Equal(expected, history.FindAnomaly()?.Split(':')[0] ?? "");
    }
}
