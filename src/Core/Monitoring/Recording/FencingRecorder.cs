using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Monitoring;

/// <summary>
/// Records fencing and the checks of its devices. The node that ends an attempt knows the result at once, also without
/// quorum. The others learn it from the replicated history.
/// </summary>
internal sealed class FencingRecorder(ChangeHistory history)
{
    // The ids of the attempts that were recorded before the replicated history had them.
    private readonly List<string> _early = [];
    private readonly SortedDictionary<string, (Instant At, bool HasPassed)> _checks = new(StringComparer.Ordinal);
    private string _why = "";

    public TopicTail Topic { get; } = new(Topics.Fencing, history);

    public IEnumerable<DeviceCheck> ChecksAt(Instant now) =>
        from check in _checks
        select new DeviceCheck(
            check.Key, (now - check.Value.At).Ticks / TimeSpan.TicksPerSecond, check.Value.HasPassed);

    /// <summary>A device may have other parameters now, and all are checked again.</summary>
    public void OnReconfigured() => _checks.Clear();

    public void OnRaised(Instant now, Event raised)
    {
        var cluster = history.Configuration;
        switch (raised)
        {
            case FenceWanted wanted:
                _why = wanted.Targets.IsEmpty ? "" : wanted.Reason;
                break;
            case FenceBegun begun:
                Add(new FenceLine(
                    cluster.NameOf(begun.Target), history.Self, cluster.NameOf(begun.Executor), begun.Device,
                    begun.Attempt, FenceLine.Pending, "", _why, 0));
                break;
            case FenceEnded ended:
                var news = FenceNews.Of(ended.Entry, cluster);
                if (_early.Count > FenceHistory.Shown) _early.RemoveAt(0);
                _early.Add(news.Id);
                foreach (var line in FenceHistory.Read(news.Text)) Add(line);
                break;
            case DeviceCheckEnded check:
                _checks[check.Device] = (now, check.Works);
                break;
            case DeviceDoubted(var index, var doubters, var checker):
                var (id, by, fails) = (cluster.Fencing[index].Id, cluster.NameOf(checker), doubters.Contains(checker));
                history.Add(new(
                    ChangeKind.DeviceChanged, by, id, fails ? "failed" : "ok",
                    $"fence device {id} has {(fails ? "failed" : "passed")} its check on {by}"));
                break;
        }
    }

    public void OnWritten(IReadOnlyList<StateEntry> written)
    {
        foreach (var entry in Topic.NewIn(written))
            if (!_early.Remove(entry.Data.Unpack<EventHeader>().Publisher) && Topic.IsCurrent)
                foreach (var line in FenceHistory.Read(entry.Value))
                    Add(line);
    }

    private void Add(FenceLine line)
    {
        var (kind, result) = line.Outcome switch
        {
            FenceLine.Pending => (ChangeKind.FenceRequested, "was requested"),
            "confirmed" => (ChangeKind.FenceConfirmed, "is confirmed"),
            _ => (ChangeKind.FenceFailed, $"has failed: {line.Text}"),
        };
        var device = line.Device == "" ? "" : $" with {line.Device}";
        history.Add(new(
            kind, line.Target, line.Device, line.Outcome, $"fencing of {line.Target}{device} {result}", Fencing: line));
    }
}
