using Microsoft.Extensions.Time.Testing;
using Ocf.Monitor;
using Ocf.Monitoring;

namespace Ocf.Tests;

/// <summary>Storms, and the position in the feed.</summary>
public sealed class NotificationQueueTests
{
    private readonly FakeTimeProvider _time = new();

    [Theory, InlineData(true), InlineData(false)]
    public void A_storm_is_cut_and_each_gap_is_reported(bool isOfResources)
    {
        var queue = new NotificationQueue(0, 0, _time);
        var storm = isOfResources ? ChangeKind.ResourceChanged : ChangeKind.NodeLeft;
        List<Notification> sent = [];
        bool Send()
        {
            if (queue.Peek(out _) is not { } next) return false;
            sent.Add(next);
            queue.RemoveFirst(wasSent: true);
            return true;
        }

        for (var i = 1; i <= 5000; i++)
        {
            queue.Add(new FeedEntry(i, Samples.Change(i == 500 ? ChangeKind.QuorumLost : storm)));
            if (i % 10 == 0) Send();
            Assert.InRange(queue.Counters.Waiting, 1, 1000);
        }

        while (Send()) Assert.True(sent[^1].Sequence > sent[^2].Sequence);

        var missing = queue.Counters.LastSequence - sent.Count;
        Assert.InRange(missing, 3500, 3510);
        Assert.Equal(missing, queue.Counters.Dropped);
        Assert.Equal(missing, sent.Where(each => each.Type == NotificationType.Dropped).Sum(each => each.Change.Count));
        Assert.Equal(isOfResources, sent.Exists(each => each.Type.Kind == ChangeKind.QuorumLost));
        Assert.Equal(1000, queue.Log.Indices.Length);
    }

    [Fact]
    public void After_a_burst_of_50_a_hundred_go_each_second()
    {
        var throttle = new Throttle(_time);
        _time.Advance(TimeSpan.FromHours(1));
        Task[] turns = [.. Enumerable.Range(0, 500).Select(_ => throttle.WaitAsync(default))];
        Assert.Equal(50, turns.Count(turn => turn.IsCompleted));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(150, turns.Count(turn => turn.IsCompleted));
    }

    [Theory, InlineData(""), InlineData("1 2"), InlineData("-1 2 3"), InlineData("99999999999999999999 1 1")]
    public void A_damaged_cursor_is_replaced_and_an_unwritable_one_reported_once(string text)
    {
        var (folder, log) = (Directory.CreateTempSubdirectory("ocf-snmp-").FullName, new StringWriter());
        var path = Path.Combine(folder, "snmp-cursor");
        File.WriteAllText(path, text);
        Assert.Equal(0, new FeedCursor(path, 7, Samples.Now, log).Sequence);
        var cursor = new FeedCursor(path, 9, Samples.Now, log);
        Assert.Equal(7, cursor.Position);

        Directory.Delete(folder, recursive: true);
        cursor.Save(1, 8);
        cursor.Save(2, 9);
        Assert.Matches("^.*is damaged.*\n.*may repeat or miss.*\n$", $"{log}");
    }
}
