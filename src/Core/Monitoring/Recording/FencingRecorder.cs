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

    // The pairs of device and checker that have a result in the history.
    private readonly SortedSet<string> _reported = new(StringComparer.Ordinal);
    private string _why = "";

    public TopicTail Topic { get; } = new(Topics.Fencing, history);

    public IEnumerable<DeviceCheck> ChecksAt(Instant now) =>
        from check in _checks
        select new DeviceCheck(
            check.Key, (now - check.Value.At).Ticks / TimeSpan.TicksPerSecond, check.Value.HasPassed);

    /// <summary>
    /// Discards the check results, because a device may have new parameters and all devices are checked again.
    /// </summary>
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
                    begun.Attempt, FenceLine.Pending, Text: "", _why, At: 0));
                break;
            case FenceEnded ended:
                var update = FenceAnnouncements.Of(ended.Entry, cluster);
                if (_early.Count > FenceHistory.Shown) _early.RemoveAt(0);
                _early.Add(update.Id);
                foreach (var line in FenceHistory.Read(update.Text)) Add(line);
                break;
            case DeviceCheckEnded check:
                _checks[check.Device] = (now, check.Works);
                // Record each first result after a restart: the previous incarnation may have reported a failure.
                if (history.PreviousIncarnation != 0 && !_reported.Contains(KeyOf(check.Device, check.By)))
                    AddCheck(check.Device, check.By, !check.Works);
                break;
            case DeviceDoubted(var index, var doubters, var checker):
                AddCheck(cluster.Fencing[index].Id, checker, doubters.Contains(checker));
                break;
        }
    }

    /// <summary>Records the attempts in the replicated history that this node has not recorded already.</summary>
    public void OnWritten(IReadOnlyList<StateEntry> written)
    {
        foreach (var entry in Topic.NewIn(written))
        {
            var wasRecordedEarly = _early.Remove(entry.Data.Unpack<EventHeader>().Publisher);
            if (wasRecordedEarly || !Topic.WasCurrent) continue;
            foreach (var line in FenceHistory.Read(entry.Value)) Add(line);
        }
    }

    private static string KeyOf(string device, NodeId checker) => $"{checker.Index} {device}";

    private void AddCheck(string device, NodeId checker, bool fails)
    {
        var by = history.Configuration.NameOf(checker);
        _reported.Add(KeyOf(device, checker));
        history.Add(new(
            ChangeKind.DeviceChanged, by, device, fails ? "failed" : "ok",
            $"fence device {device} has {(fails ? "failed" : "passed")} its check on {by}"));
    }

    private void Add(FenceLine line)
    {
        var (kind, result) = line.Outcome switch
        {
            FenceLine.Pending => (ChangeKind.FenceRequested, "was requested"),
            FenceLine.Confirmed => (ChangeKind.FenceConfirmed, "is confirmed"),
            _ => (ChangeKind.FenceFailed, $"has failed: {line.Text}"),
        };
        var device = line.Device == "" ? "" : $" with {line.Device}";
        history.Add(new(
            kind, line.Target, line.Device, line.Outcome, $"fencing of {line.Target}{device} {result}", Fencing: line));
    }
}
