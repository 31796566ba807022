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
    private readonly List<string> _recordedAttemptIds = [];
    private readonly SortedDictionary<string, (Instant At, bool HasPassed)> _lastChecks = new(StringComparer.Ordinal);

    // The pairs of device and checker that have a result in the history.
    private readonly SortedSet<string> _reportedChecks = new(StringComparer.Ordinal);
    private string _fencingReason = "";

    public TopicFollower Topic { get; } = new(Topics.Fencing, history);

    public IEnumerable<DeviceCheck> GetDeviceChecks(Instant now) =>
        from check in _lastChecks
        select new DeviceCheck(
            check.Key, (now - check.Value.At).Ticks / TimeSpan.TicksPerSecond, check.Value.HasPassed);

    /// <summary>
    /// Discards the check results, because a device may have new parameters and all devices are checked again.
    /// </summary>
    public void OnReconfigured() => _lastChecks.Clear();

    public void OnRaised(Instant now, Event raised)
    {
        var cluster = history.Configuration;
        switch (raised)
        {
            case FenceWanted wanted:
                _fencingReason = wanted.Targets.IsEmpty ? "" : wanted.Reason;
                break;
            case FenceBegun begun:
                RecordAttempt(new FenceLine(
                    cluster.NameOf(begun.Target), history.SelfName, cluster.NameOf(begun.Executor), begun.Device,
                    begun.Attempt, FenceLine.Pending, Text: "", _fencingReason, At: 0));
                break;
            case FenceEnded ended:
                var announcement = FenceHistoryWriter.CreateEvent(ended.Entry, cluster);
                if (_recordedAttemptIds.Count > FenceHistory.Shown) _recordedAttemptIds.RemoveAt(0);
                _recordedAttemptIds.Add(announcement.Id);
                foreach (var line in FenceHistory.ParseLine(announcement.Text)) RecordAttempt(line);
                break;
            case DeviceCheckEnded check:
                _lastChecks[check.Device] = (now, check.Works);
                // Record each first result after a restart: the previous incarnation may have reported a failure.
                if (history.PreviousIncarnation != 0 && !_reportedChecks.Contains(MakeCheckKey(check.Device, check.By)))
                    RecordCheck(check.Device, check.By, !check.Works);
                break;
            case DeviceDoubted(var index, var doubters, var checker):
                RecordCheck(cluster.Fencing[index].Id, checker, doubters.Contains(checker));
                break;
        }
    }

    /// <summary>Records the attempts in the replicated history that this node has not recorded already.</summary>
    public void OnEntriesWritten(IReadOnlyList<StateEntry> written)
    {
        foreach (var entry in Topic.ExtractNewEvents(written))
        {
            var wasRecordedEarly = _recordedAttemptIds.Remove(entry.Data.Unpack<EventHeader>().Publisher);
            if (wasRecordedEarly || !Topic.HasCaughtUp) continue;
            foreach (var line in FenceHistory.ParseLine(entry.Value)) RecordAttempt(line);
        }
    }

    private static string MakeCheckKey(string device, NodeId checker) => $"{checker.Index} {device}";

    private void RecordCheck(string device, NodeId checker, bool hasFailed)
    {
        var checkerName = history.Configuration.NameOf(checker);
        _reportedChecks.Add(MakeCheckKey(device, checker));
        history.Add(new(
            ChangeKind.DeviceChanged, checkerName, device, hasFailed ? "failed" : "ok",
            $"fence device {device} has {(hasFailed ? "failed" : "passed")} its check on {checkerName}"));
    }

    private void RecordAttempt(FenceLine line)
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
