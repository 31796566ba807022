using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Each property of group communication, with a history that breaks it and no other.</summary>
public sealed class GroupJudgeTests
{
    private const string Both = "a view 1 ab, b view 1 ab, ";

    [Theory]
    [InlineData("a view 1 ab, b view 1 ab, a send m safe, a hear m, b hear m, a view 2 ab ab, b view 2 ab ab")]
    [InlineData("a view 1 ab, a send m safe, a over, b view 1 ab, b ending, b hear m, b view 2 b b")]
    [InlineData("a view 1 a, b view 1.b b, a send m, a hear m, a view 2 ab a, b view 2 ab b, b send n, a hear n")]
    public void A_sound_history_breaks_no_rule(string history) => Assert.Equal("", BrokenBy(history));

    [Theory]
    [InlineData("self-inclusion", "a view 1 b")]
    [InlineData("self-inclusion same-members", "a view 1 ab, b view 1 a")]
    [InlineData("same-members", "a view 1 ab, b view 1 abc")]
    [InlineData("local-monotonicity", "a view 2 a, a view 1 a")]
    [InlineData("initial-view", "a send m")]
    [InlineData("transitional-set", Both + "c view 1.c c, a view 2 abc a, b view 2 abc ab")]
    [InlineData("transitional-set", Both + "c view 1.c c, c view 2 abc c, a view 2 abc abc")]
    [InlineData("virtual-synchrony", Both + "a send m reliable, a hear m, a view 2 ab, b view 2 ab")]
    [InlineData("integrity", Both + "a hear m")]
    [InlineData("integrity", Both + "a send m reliable text, b hear m other")]
    [InlineData("no-duplication", Both + "a send m reliable, b hear m, b hear m")]
    [InlineData("same-view sending-view", Both + "a send m unreliable, a hear m, b view 2 ab, b hear m")]
    [InlineData("sending-view", Both + "a send m, a view 2 ab, b view 2 ab, a hear m, b hear m")]
    [InlineData("fifo", Both + "a send m fifo, a send n fifo, b hear n, b hear m")]
    [InlineData("fifo", Both + "a send m fifo, a send n fifo, a hear m, b hear n")]
    [InlineData("causal", Both + "a send m causal, b hear m, b send n causal, a hear n, a hear m")]
    [InlineData("causal", Both + "a send m causal, b hear m, b send n causal, a hear n")]
    [InlineData("total-order", Both + "a send m, b send n, a hear m, a hear n, b hear n, b hear m")]
    [InlineData("total-order", Both + "a send m, b send n, a hear m, a hear n, b hear n")]
    [InlineData("safe", Both + "a send m safe, a hear m, b view 2 b")]
    [InlineData("safe", Both + "a send m safe, b view 2 b, a hear m")]
    [InlineData("safe", "a view 1 ab, a send m safe, a hear m, b view 2 b")]
    public void Every_rule_is_broken_by_a_planted_violation(string rules, string history) =>
        Assert.Equal(rules, BrokenBy(history));

    [Fact]
    public void Every_rule_has_a_planted_violation()
    {
        var planted = typeof(GroupJudgeTests).GetMethod(nameof(Every_rule_is_broken_by_a_planted_violation))
            ?.GetCustomAttributes(typeof(InlineDataAttribute), false).Cast<InlineDataAttribute>()
            .SelectMany(data => $"{data.Data[0]}".Split(' ')) ?? [];
        Assert.Empty(GroupJudge.AllRules.Select(rule => rule.Id).Except(planted));
    }

    /// <summary>The judge forgets a view that all have left, and goes on to see what is wrong.</summary>
    [Fact]
    public void A_long_history_is_judged_to_its_end()
    {
        var judge = new GroupJudge();
        var together = "";
        for (var view = 1; view <= 1000; view++, together = " ab")
        {
            var history = $"a view {view} ab{together}, b view {view} ab{together}, a send m{view}, b hear m{view}";
            foreach (var entry in Entries($"{history}, a hear m{view}")) judge.Add(entry);
        }

        Assert.Empty(judge.Offences);
        judge.Add(new GroupDeliveredEntry("a", "m1", ""));
        Assert.Equal(["integrity"], judge.Offences.Select(offence => offence.Rule.Id));
    }

    private static string BrokenBy(string history)
    {
        var judge = new GroupJudge();
        foreach (var entry in Entries(history)) judge.Add(entry);
        judge.End();
        return string.Join(' ', judge.Offences.Select(offence => offence.Rule));
    }

    /// <summary>Events in short: <c>a view 2 abc ab, a send m safe, b hear m</c>.</summary>
    private static IEnumerable<GroupEntry> Entries(string history) => history.Split(", ").Select(line =>
    {
        var words = line.Split(' ');
        GroupEntry entry = words[1] switch
        {
            "view" => new GroupViewEntry(
                words[0], words[2], Names(words[3]), words.Length > 4 ? Names(words[4]) : null),
            "send" => new GroupSentEntry(
                words[0], words[2],
                words.Length > 3 ? Enum.Parse<GroupLevel>(words[3], ignoreCase: true) : GroupLevel.Agreed,
                words.ElementAtOrDefault(4) ?? ""),
            "hear" => new GroupDeliveredEntry(words[0], words[2], words.ElementAtOrDefault(3) ?? ""),
            "ending" => new GroupEndingEntry(words[0]),
            _ => new GroupOverEntry(words[0]),
        };
        return entry;
    });

    private static string[] Names(string letters) => [.. letters.Select(letter => $"{letter}")];
}
