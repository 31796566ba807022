using Ocf.Monitor;
using Ocf.Monitoring;

namespace Ocf.Tests;

public sealed class EventLogTests
{
    private EventLog _log = new([]);
    private long _sequence, _at;

    [Theory, InlineData(0), InlineData(59), InlineData(300)]
    public void The_loss_of_a_node_outlasts_any_number_of_actions_and_failures(int secondsApart)
    {
        Add(ChangeKind.NodeLeft, "lost", "node2");
        for (var i = 0; i < 1000; i++)
        {
            Add(ChangeKind.ActionOrdered, "start", $"res{i}", secondsApart);
            Add(ChangeKind.OperationEnded, "failed", $"res{i}");
        }

        Assert.Equal("lost node2", _log.Rows[^1].Entry.Change.Text);
        Assert.Equal("failed res999", _log.Rows[0].Entry.Change.Text);
    }

    [Fact]
    public void A_burst_shows_its_first_and_last_event_and_counts_the_others()
    {
        for (var i = 0; i < 300; i++) Add(ChangeKind.ActionOrdered, "stop", $"res{i}");
        Add(ChangeKind.ActionOrdered, "stop", "disk");
        for (var i = 0; i < 300; i++) Add(ChangeKind.ActionOrdered, "start", $"res{i}");

        Assert.Equal(["start res299 +298", "start res0 +0", "stop disk +299", "stop res0 +0"], Rows());
        Assert.Equal((20, "start res298"), (_log.Rows[0].Folded.Length, _log.Rows[0].Folded[0].Change.Text));
    }

    [Fact]
    public void The_loss_of_nodes_begins_new_bursts()
    {
        for (var i = 0; i < 3; i++) Add(ChangeKind.ActionOrdered, "start", $"{i}");
        for (var i = 0; i < 30; i++) Add(ChangeKind.NodeLeft, "lost", $"{i}");
        Add(ChangeKind.ActionOrdered, "start", "web");

        Assert.Equal(["start web +0", "lost 29 +28", "lost 0 +0", "start 2 +1", "start 0 +0"], Rows());
    }

    [Fact]
    public void A_flapping_link_keeps_its_order()
    {
        for (var i = 0; i < 101; i++) Add(ChangeKind.LinkChanged, i % 2 == 0 ? "down" : "up", $"{i}", seconds: 1);

        Assert.Equal(["down 100 +49", "up 99 +48", "up 1 +0", "down 0 +0"], Rows());
    }

    [Theory, InlineData(61), InlineData(-61)]
    public void Events_that_are_far_apart_have_a_row_each(int secondsApart)
    {
        for (var i = 0; i < 60; i++) Add(ChangeKind.NodeLeft, "lost", $"{i}", secondsApart);

        Assert.Equal(Enumerable.Range(10, 50).Reverse().Select(i => $"lost {i} +0"), Rows());
    }

    private IEnumerable<string> Rows() => _log.Rows.Select(row => $"{row.Entry.Change.Text} +{row.FoldedCount}");

    private void Add(ChangeKind kind, string state, string subject, int seconds = 0)
    {
        _at += seconds * 1000;
        _log = _log.WithEntry(new(++_sequence, new Change(kind, "node1", subject, state, $"{state} {subject}", _at)));
    }
}
