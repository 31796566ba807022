using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Monitoring;

/// <summary>
/// Records fencing attempts and the checks of fence devices in this node's <see cref="ChangeHistory"/>. The node that
/// ends an attempt records the result at once, even without quorum. The other nodes learn the result from
/// <see cref="Topic"/>, the replicated stream of fencing events.
/// </summary>
internal sealed class FencingRecorder(ChangeHistory history)
{
    // The ids of the attempts that this node has recorded at once, so that it skips them when they arrive in the topic.
    private readonly List<string> _recordedAttemptIds = [];

    // By device: when it was last checked, and with which result.
    private readonly SortedDictionary<string, (Instant At, bool HasPassed)> _lastChecks = new(StringComparer.Ordinal);

    // The pairs of device and checking node (see MakeCheckKey) for which this incarnation has recorded a result.
    private readonly SortedSet<string> _reportedChecks = new(StringComparer.Ordinal);

    // Why fencing is currently wanted; empty if it is not.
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

                // An attempt may never reach the topic, so limit the list by dropping its oldest id.
                if (_recordedAttemptIds.Count > FenceHistory.Shown) _recordedAttemptIds.RemoveAt(0);
                _recordedAttemptIds.Add(announcement.Id);
                foreach (var line in FenceHistory.ParseLine(announcement.Text)) RecordAttempt(line);
                break;
            case DeviceCheckEnded check:
                _lastChecks[check.Device] = (now, check.Works);

                // A result is normally recorded only when it changes (DeviceDoubted, below). After a restart, the first
                // result is recorded too, because the previous incarnation may have recorded a failure that is over.
                var hasRestarted = history.PreviousIncarnation != 0;
                if (hasRestarted && !_reportedChecks.Contains(MakeCheckKey(check.Device, check.By)))
                    RecordCheck(check.Device, check.By, hasFailed: !check.Works);
                break;
            case DeviceDoubted(var index, var doubters, var checker):
                // The doubters are the members whose check of the device has failed.
                RecordCheck(cluster.Fencing[index].Id, checker, hasFailed: doubters.Contains(checker));
                break;
        }
    }

    /// <summary>Records the attempts in the topic that this node has not recorded already.</summary>
    public void OnEntriesWritten(IReadOnlyList<StateEntry> written)
    {
        foreach (var entry in Topic.ExtractNewEvents(written))
        {
            // The header of a fencing event has the attempt's id in the field Publisher.
            var attemptId = entry.Data.Unpack<EventHeader>().Publisher;
            var wasRecordedEarly = _recordedAttemptIds.Remove(attemptId);

            // While this node catches up with the topic, it reads attempts from before its start.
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
