using System.Globalization;

namespace Ocf.Lab;

/// <summary>
/// Reads the agent calls that <c>recorder.sh</c> has logged on all nodes, in the order in which they began.
/// </summary>
/// <remarks>
/// The script logs two lines for each call, both of the form "NODE RESOURCE ACTION PID OUTCOME": one when the call
/// begins, and one when it ends. Only in the second line is the outcome a number, which is the agent's exit code.
/// </remarks>
internal sealed class CallLog(LabCluster lab)
{
    /// <summary>A recurring monitor that takes longer may hang, so the cluster is not at rest.</summary>
    private const double SlowMonitorSeconds = 0.5;

    private readonly LogTail _tail = new(lab.Agents.CallLog);
    private readonly List<RecordedCall> _calls = [];
    private readonly Dictionary<(LabNode Node, string Process), RecordedCall> _openCalls = [];
    private readonly Dictionary<(string Node, string Resource), RecordedCall> _lastEndedCalls = [];

    /// <summary>The calls that have ended.</summary>
    public IReadOnlyList<RecordedCall> Calls => _calls.FindAll(call => call.End > 0);

    /// <summary>Whether, at the last check, any agent did more than repeat a monitor with the same result.</summary>
    public bool IsBusy { get; private set; }

    private double Now => lab.Loop.Age.TotalSeconds;

    /// <summary>Reads the new lines of the log, and updates <see cref="Calls"/> and <see cref="IsBusy"/>.</summary>
    public void Refresh()
    {
        // Look for vanished processes before reading the log, so that an agent that has just ended is not mistaken for
        // killed.
        var vanished =
            _openCalls.Keys.Where(key => !Directory.Exists(key.Node.ToHostPath($"/proc/{key.Process}"))).ToList();
        IsBusy = false;
        foreach (var line in _tail.ReadNew())
        {
            if (line.Split(' ') is not [var nodeName, var resource, var action, var processId, var outcome]) continue;
            var key = (Node: lab.Nodes.First(each => each.Name == nodeName), processId);
            if (int.TryParse(outcome, CultureInfo.InvariantCulture, out var code))
            {
                EndCall(key, code);
                continue;
            }

            // The line begins a call. The script has saved the call's environment in a file, which is not worth reading
            // for a monitor that follows another monitor.
            var isRepeatedMonitor =
                action == "monitor" && _lastEndedCalls.GetValueOrDefault((nodeName, resource))?.Action == action;
            var environment =
                ConsumeEnvironmentFile(key.Node.ToHostPath($"/run/call.{processId}"), shouldRead: !isRepeatedMonitor);
            var started = new RecordedCall(nodeName, resource, action, Now, environment);
            _openCalls[key] = started;
            _calls.Add(started);
        }

        // A call that is still open although its process has vanished was killed.
        foreach (var key in vanished) EndCall(key, code: null);
        IsBusy |= _openCalls.Values.Any(call => call.Action != "monitor" || Now - call.Begin > SlowMonitorSeconds);
    }

    /// <summary>Ends an open call. <paramref name="code"/> is null if its process vanished without a result.</summary>
    private void EndCall((LabNode, string) key, int? code)
    {
        if (!_openCalls.Remove(key, out var call)) return;
        call.End = Now;
        call.ExitCode = code;
        var previous = _lastEndedCalls.GetValueOrDefault((call.Node, call.Resource));
        var hasNewResult = previous is { Action: "monitor" } && previous.ExitCode != code;
        IsBusy |= call.Action != "monitor" || hasNewResult;
        _lastEndedCalls[(call.Node, call.Resource)] = call;
    }

    /// <summary>
    /// Deletes a file that <c>export -p</c> has written, and returns its <c>OCF_</c> variables. If
    /// <paramref name="shouldRead"/> is false, the file is only deleted and the result is empty.
    /// </summary>
    private static Dictionary<string, string> ConsumeEnvironmentFile(string file, bool shouldRead)
    {
        var variables = new Dictionary<string, string>();
        try
        {
            foreach (var line in shouldRead ? File.ReadAllLines(file) : [])
                if (line.StartsWith("export OCF_", StringComparison.Ordinal)
                    && line["export ".Length..].Split('=', 2) is [var name, var value])
                    variables[name] = value.Trim('\'', '"');
            File.Delete(file);
        }
        catch (Exception lost) when (lost is IOException or UnauthorizedAccessException)
        {
            // The machine has lost power in the meantime.
        }

        return variables;
    }
}
