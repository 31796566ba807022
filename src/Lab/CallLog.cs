using System.Globalization;

namespace Ocf.Lab;

/// <summary>
/// Reads the agent calls that <c>recorder.sh</c> has logged on all nodes, in the order in which they began.
/// </summary>
internal sealed class CallLog(LabCluster lab)
{
    /// <summary>A recurring monitor that takes longer may hang, so the cluster is not at rest.</summary>
    private const double DefaultMonitorSeconds = 0.5;

    private readonly LogTail _tail = new(lab.Agents.CallLog);
    private readonly List<RecordedCall> _calls = [];
    private readonly Dictionary<(LabNode Node, string Process), RecordedCall> _open = [];
    private readonly Dictionary<(string Node, string Resource), RecordedCall> _last = [];

    /// <summary>The calls that have ended.</summary>
    public IReadOnlyList<RecordedCall> Calls => _calls.FindAll(call => call.End > 0);

    /// <summary>Whether, at the last check, any agent did more than repeat a monitor with the same result.</summary>
    public bool IsBusy { get; private set; }

    private double Now => lab.Loop.Age.TotalSeconds;

    public void Check()
    {
        // Look for vanished processes before reading the log, so that an agent that has just ended is not mistaken for
        // killed.
        var gone = _open.Keys.Where(key => !Directory.Exists(key.Node.Inside($"/proc/{key.Process}"))).ToList();
        IsBusy = false;
        foreach (var line in _tail.ReadNew())
        {
            if (line.Split(' ') is not [var name, var resource, var action, var process, var outcome]) continue;
            var key = (Node: lab.Nodes.First(each => each.Name == name), process);
            if (int.TryParse(outcome, CultureInfo.InvariantCulture, out var code))
            {
                End(key, code);
                continue;
            }

            var repeats = action == "monitor" && _last.GetValueOrDefault((name, resource))?.Action == action;
            var environment = TakeEnvironment(key.Node.Inside($"/run/call.{process}"), isWanted: !repeats);
            _calls.Add(_open[key] = new RecordedCall(name, resource, action, Now, environment));
        }

        foreach (var key in gone) End(key, code: null);
        IsBusy |= _open.Values.Any(call => call.Action != "monitor" || Now - call.Begin > DefaultMonitorSeconds);
    }

    private void End((LabNode, string) key, int? code)
    {
        if (!_open.Remove(key, out var call)) return;
        call.End = Now;
        call.ExitCode = code;
        IsBusy |= call.Action != "monitor"
            || (_last.GetValueOrDefault((call.Node, call.Resource)) is { Action: "monitor" } last
                && last.ExitCode != code);
        _last[(call.Node, call.Resource)] = call;
    }

    /// <summary>
    /// Reads the <c>OCF_</c> variables from a file that <c>export -p</c> has written, and deletes the file.
    /// </summary>
    private static Dictionary<string, string> TakeEnvironment(string file, bool isWanted)
    {
        var variables = new Dictionary<string, string>();
        try
        {
            foreach (var line in isWanted ? File.ReadAllLines(file) : [])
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
