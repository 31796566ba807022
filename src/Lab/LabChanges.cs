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
    private Wish? _wanted;

    private bool _runs;

    /// <summary>The index of the group that the last applied change removed, if any.</summary>
    private int? _removed;

    /// <summary>Whether a change is waiting or being applied.</summary>
    public bool IsBusy { get; private set; }

    /// <summary>Why a change was given up; null if none was.</summary>
    public string? Failure { get; private set; }

    private string PidFile => Path.Combine(folder, "apply.pid");

    public void Apply(ClusterConfiguration edited, ClusterChange change)
    {
        if (_wanted is { Attempts: 0 }) lab.Report(node: null, CommandStory.FileReplaced);
        _wanted = new Wish(edited, change, Attempts: 0);
        if (!IsBusy) StartNextChange();
    }

    /// <summary>Kills the running <c>ocf config apply</c>.</summary>
    /// <returns>False if none is running.</returns>
    public bool Kill()
    {
        if (!_runs || !File.Exists(PidFile)) return false;
        return int.TryParse(File.ReadAllText(PidFile), out var process) && Libc.Signal(process, Libc.Kill) == 0;
    }

    /// <summary>
    /// Returns a comment that pads the file of a long change. It is random, so that compression does not remove it.
    /// </summary>
    private static string Comment(ClusterChange change) =>
        change.IsLong ? $"# {Convert.ToBase64String(RandomNumberGenerator.GetBytes(change.Length / 4 * 3))}\n" : "";

    private void StartNextChange()
    {
        IsBusy = _wanted is not null;
        if (IsBusy) lab.Loop.When(() => FindContactNode() is not null, Run);
    }

    private LabNode? FindContactNode() => lab.Nodes.FirstOrDefault(
        node => lab.Cluster.MemberNodes.Contains(node.Id) && lab.Truth.OwesAnswers(node.Id));

    private void Run()
    {
        if (_wanted is not { } intent || FindContactNode() is not { } speaker) return;
        _wanted = null;
        var file = Path.Combine(folder, "next.yaml");
        var next = lab.Deploy(intent.Edited, intent.Change);
        File.WriteAllText(file, LabClusterFile.Write(next) + Comment(intent.Change));
        File.Delete(PidFile);
        _runs = true;
        var command = lab.Pacemaker?.CommandToApply(next, speaker)
            ?? $"{LabProgram.Ours.ForShell} {Command} {file} --socket {speaker.ControlSocket}";
        shell.Start($"echo $$ > {PidFile}; exec {command}", result => lab.Loop.Post(() => OnEnded(intent, result)));
    }

    private void OnEnded(Wish intent, ChildResult result)
    {
        _runs = false;
        if (result.End == ChildEnd.Signalled)
        {
            // The command prints the difference only after the cluster has committed the change.
            if (result.Output != "") JudgeBy(intent);
            StartNextChange();
            return;
        }

        var isApplied = result.Output.Contains(" is in force\n", StringComparison.Ordinal)
            || result is { End: ChildEnd.Exited, Code: 0 };
        if (isApplied)
        {
            JudgeBy(intent);
            lab.Report(node: null, new Told("reconfigure", $"'{Command}' is done: {LastLine(result.Output)}"));
            StartNextChange();
            return;
        }

        var why = $"{LastLine(result.Output)}; {LastLine(result.Error)}";
        var isRefused = lab.Pacemaker is not null
            || result.Error.Contains("nothing was changed", StringComparison.Ordinal);
        lab.Report(node: null, isRefused ? CommandStory.NoEffect(Command, why) : CommandStory.InDoubt(Command, why));
        // Retry, unless a newer change is waiting by now.
        if (intent.Attempts + 1 < MaxAttempts) _wanted ??= intent with { Attempts = intent.Attempts + 1 };
        else Failure = $"a change of the configuration was not applied: {why}";
        lab.Loop.After(RetryDelay, StartNextChange);
    }

    /// <summary>
    /// Updates what the checkers expect after a change was applied. <c>LabTruth</c> keeps the scenario's indexes, so a
    /// removed group counts as disabled, and as enabled again when a later change brings it back.
    /// </summary>
    private void JudgeBy(Wish intent)
    {
        lab.Deployed = lab.Deploy(intent.Edited, intent.Change);
        var judged = intent.Change with { Removed = null, IsReversed = false, Devices = [], Alias = null, Groups = [] };
        lab.Cluster = judged.AppliedTo(intent.Edited);
        if (_removed is { } back && lab.Cluster.Groups[back].Started)
            lab.Truth.Intents.Add(OperatorAction.Enable, node: default, back, overtakes: false);
        _removed = intent.Change.Removed;
        lab.Truth.HasDeletedResource = _removed is not null;
        if (_removed is { } gone) lab.Truth.Intents.Add(OperatorAction.Disable, node: default, gone, overtakes: false);
    }

    private static string LastLine(string text) => text.Trim().Split('\n')[^1];

    private sealed record Wish(ClusterConfiguration Edited, ClusterChange Change, int Attempts);
}
