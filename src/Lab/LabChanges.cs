using System.Security.Cryptography;
using Ocf.Configuration;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Applies a scenario's configuration changes as an operator would, by running <c>ocf config apply</c> on a node with
/// quorum. As in the simulator, one change runs at a time, and only the newest of the waiting changes is applied.
/// </summary>
internal sealed class LabChanges(LabCluster lab, LabShell shell, string folder)
{
    private const string Command = "config apply";
    private const int MaxAttempts = 10;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    /// <summary>The newest change that waits to be applied.</summary>
    private RequestedChange? _pending;

    private bool _isCommandRunning;

    /// <summary>The index of the group that the last applied change removed, if any.</summary>
    private int? _removedGroup;

    /// <summary>Whether a change is waiting or being applied.</summary>
    public bool IsBusy { get; private set; }

    /// <summary>Why a change was given up; null if none was.</summary>
    public string? Failure { get; private set; }

    private string PidFile => Path.Combine(folder, "apply.pid");

    /// <summary>Requests a change. It replaces any change that is still waiting.</summary>
    public void Apply(ClusterConfiguration edited, ClusterChange change)
    {
        // If the waiting change has never been tried, note in the timeline that it is superseded.
        if (_pending is { Attempts: 0 }) lab.Report(node: null, CommandTimelineEntries.FileReplaced);
        _pending = new RequestedChange(edited, change, Attempts: 0);
        if (!IsBusy) StartNextChange();
    }

    /// <summary>Kills the running <c>ocf config apply</c>.</summary>
    /// <returns>False if none is running.</returns>
    public bool Kill()
    {
        if (!_isCommandRunning || !File.Exists(PidFile)) return false;
        return int.TryParse(File.ReadAllText(PidFile), out var process) && Libc.Signal(process, Libc.Kill) == 0;
    }

    /// <summary>
    /// Returns a comment that pads the file of a long change. It is random, so that compression does not remove it.
    /// </summary>
    private static string CreatePadding(ClusterChange change) =>
        change.HasLongComment
            // Base64 turns three bytes into four characters.
            ? $"# {Convert.ToBase64String(RandomNumberGenerator.GetBytes(change.CommentBytes / 4 * 3))}\n"
            : "";

    private void StartNextChange()
    {
        IsBusy = _pending is not null;
        if (IsBusy) lab.Loop.When(() => FindContactNode() is not null, RunPendingChange);
    }

    /// <summary>Returns a configured member that is up, is not paused and has quorum; null if there is none.</summary>
    private LabNode? FindContactNode() => lab.Nodes.FirstOrDefault(
        node => lab.Cluster.MemberNodes.Contains(node.Id) && lab.Truth.OwesAnswers(node.Id));

    private void RunPendingChange()
    {
        if (_pending is not { } pending || FindContactNode() is not { } contactNode) return;
        _pending = null;
        var file = Path.Combine(folder, "next.yaml");
        var deployed = lab.Deploy(pending.Edited, pending.Change);
        File.WriteAllText(file, LabClusterFile.Write(deployed) + CreatePadding(pending.Change));
        File.Delete(PidFile);
        _isCommandRunning = true;
        // lab.Pacemaker is null if the nodes run Ocf.
        var command = lab.Pacemaker?.PrepareApplyCommand(deployed, contactNode)
            ?? $"{LabProgram.Current.QuotedCommand} {Command} {file} --socket {contactNode.ControlSocket}";
        shell.Start($"echo $$ > {PidFile}; exec {command}", result => lab.Loop.Post(() => OnEnded(pending, result)));
    }

    private void OnEnded(RequestedChange pending, ChildResult result)
    {
        _isCommandRunning = false;
        if (result.End == ChildEnd.Signalled)
        {
            // The command was killed. It prints the difference only after the cluster has committed the change, so any
            // output shows that the change is in force.
            if (result.Output != "") UpdateExpectations(pending);
            StartNextChange();
            return;
        }

        var isApplied = result.Output.Contains(" is in force\n", StringComparison.Ordinal)
            || result is { End: ChildEnd.Exited, Code: 0 };
        // A change can be in force although the command failed afterwards, so its output counts as well as its code.
        if (isApplied)
        {
            UpdateExpectations(pending);
            lab.Report(node: null, new Told("reconfigure", $"'{Command}' is done: {LastLine(result.Output)}"));
            StartNextChange();
            return;
        }

        var reason = $"{LastLine(result.Output)}; {LastLine(result.Error)}";
        // Under Pacemaker every failure counts as a refusal. Under Ocf the outcome is unknown, unless the error says
        // that nothing was changed.
        var isRefused = lab.Pacemaker is not null
            || result.Error.Contains("nothing was changed", StringComparison.Ordinal);
        lab.Report(
            node: null, isRefused
                ? CommandTimelineEntries.NoEffect(Command, reason)
                : CommandTimelineEntries.InDoubt(Command, reason));
        // Retry, unless a newer change is waiting by now.
        if (pending.Attempts + 1 < MaxAttempts) _pending ??= pending with { Attempts = pending.Attempts + 1 };
        else Failure = $"a change of the configuration was not applied: {reason}";
        lab.Loop.After(RetryDelay, StartNextChange);
    }

    /// <summary>
    /// Updates what the checkers expect after a change was applied. They refer to groups by their indexes in the
    /// scenario, so <c>lab.Cluster</c> must not lose or reorder any. A removed group therefore stays in it, and is
    /// recorded as disabled by an operator, and as enabled again when a later change brings it back.
    /// </summary>
    private void UpdateExpectations(RequestedChange pending)
    {
        lab.Deployed = lab.Deploy(pending.Edited, pending.Change);
        // Strip the parts of the change that would remove, reorder, rename or regroup anything.
        var indexPreservingChange =
            pending.Change with { Removed = null, IsReversed = false, Devices = [], Alias = null, Groups = [] };
        lab.Cluster = indexPreservingChange.AppliedTo(pending.Edited);
        // Started means that the configuration wants the group to run.
        if (_removedGroup is { } previouslyRemoved && lab.Cluster.Groups[previouslyRemoved].Started)
            lab.Truth.Intents
                .RecordCommand(OperatorAction.Enable, node: default, previouslyRemoved, racesEarlierCommand: false);
        _removedGroup = pending.Change.Removed;
        lab.Truth.HasDeletedResource = _removedGroup is not null;
        if (_removedGroup is { } removedGroup)
            lab.Truth.Intents
                .RecordCommand(OperatorAction.Disable, node: default, removedGroup, racesEarlierCommand: false);
    }

    private static string LastLine(string text) => text.Trim().Split('\n')[^1];

    /// <summary>A change, the configuration that it applies to, and how many attempts at it have failed.</summary>
    private sealed record RequestedChange(ClusterConfiguration Edited, ClusterChange Change, int Attempts);
}
