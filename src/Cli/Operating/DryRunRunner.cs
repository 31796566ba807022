using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Prints dry runs, and asks or warns before a command whose dry run finds harm.</summary>
/// <param name="commandText">The command, such as "move vip bob".</param>
internal sealed class DryRunRunner(string commandText, string? socket, Terminal terminal, CancellationToken stop)
{
    /// <summary>
    /// How long the check before a command may take. An unresponsive member must not delay the command that is meant to
    /// fence it.
    /// </summary>
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(3);

    /// <summary>The result of a check that timed out. It counts as harmful, so that the operator is warned.</summary>
    private static readonly Previewed TimedOutPreview = new(OperatorOutcome.Unknown, Previewed.NotKnown, Steps: [])
    {
        Consequences =
            [new(Kind: "", "act without a check of the consequences, as a node does not answer", IsHarmful: true)],
    };

    /// <summary>Prints the result of a dry run.</summary>
    /// <param name="lines">Lines to print instead of the preview's steps.</param>
    public static void Print(
        string commandText, Previewed preview, Terminal terminal, IEnumerable<string>? lines = null)
    {
        if (preview.Objection != "")
            throw new CommandFailure(ExitCode.Unsatisfied, $"{commandText}: would be refused: {preview.Objection}");
        var report = terminal.DryRun;
        var isAlreadyInEffect = preview.IsSoAlready;
        report.WouldChange = report.WouldChange == true || !isAlreadyInEffect;
        report.Steps.AddRange(preview.Steps);
        report.Consequences.AddRange(preview.Consequences);
        var stepLines = lines ?? preview.Steps.Select(step => $"{step}");
        string[] allLines = [.. stepLines, .. preview.Consequences.Select(each => each.Text)];
        terminal.Output.WriteLine($"{commandText}: the cluster would {(allLines is [] ? "do nothing" : "do this:")}");
        foreach (var line in allLines) terminal.Output.WriteLine($"  {line}");
    }

    /// <summary>
    /// Warns of harmful consequences and, on a terminal, asks for confirmation. Throws if the user declines. A script
    /// always continues.
    /// </summary>
    public static void Confirm(string commandText, IEnumerable<Consequence> consequences, Terminal terminal)
    {
        var harmful = consequences.Where(each => each.IsHarmful).ToList();
        foreach (var each in harmful) terminal.Error.WriteLine($"warning: {commandText}: the cluster will {each.Text}");
        if (harmful.Count == 0 || !terminal.MayPrompt) return;
        terminal.Error.Write("Continue? [y/N] ");
        if (terminal.Input.ReadLine()?.Trim().ToLowerInvariant() is not ("y" or "yes"))
            throw new CommandFailure(
                ExitCode.Unsatisfied, $"{commandText}: not confirmed, nothing was changed; --yes skips the question");
    }

    /// <summary>Asks the node for a dry run. Throws if the request is refused or the outcome is unknown.</summary>
    public async Task<Previewed> GetAsync(PreviewRequest request)
    {
        Previewed answer;
        try
        {
            answer = await ReadAsync(request, stop);
        }
        catch (CommandFailure fault) when (fault.ExitCode != ExitCode.NotConnected)
        {
            throw new CommandFailure(fault.ExitCode, $"{commandText}: {fault.Message}");
        }

        var knownConsequences = string.Concat(answer.Consequences.Select(each => $"; it would {each.Text}"));
        if (answer.Outcome == OperatorOutcome.Done) return answer;
        var exitCode = answer.Outcome == OperatorOutcome.Refused ? ExitCode.NoSuchObject : ExitCode.Indeterminate;
        throw new CommandFailure(exitCode, $"{commandText}: {answer.Why}{knownConsequences}");
    }

    /// <summary>
    /// Does a dry run, and confirms harmful consequences. If the dry run fails, the command proceeds, because it will
    /// either report the same fault or work without quorum.
    /// </summary>
    public async Task ConfirmIfHarmfulAsync(PreviewRequest request)
    {
        // A command with an objection will be refused anyway, so there is nothing to confirm.
        if (await TryGetAsync(request) is { Objection: "" } answer) Confirm(commandText, answer.Consequences, terminal);
    }

    /// <summary>
    /// Does a dry run with a short timeout. Returns null if the request fails, as with an earlier release, and an
    /// unknown outcome if it times out.
    /// </summary>
    public async Task<Previewed?> TryGetAsync(PreviewRequest request)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(CheckTimeout);
        try
        {
            return await ReadAsync(request, limit.Token);
        }
        catch (CommandFailure)
        {
            var hasTimedOut = limit.IsCancellationRequested && !stop.IsCancellationRequested;
            return hasTimedOut ? TimedOutPreview : null;
        }
    }

    private Task<Previewed> ReadAsync(PreviewRequest request, CancellationToken limit) =>
        LocalNode.CallAsync(socket, (node, cancellation) => node.Preview.ReadAsync(request, cancellation), limit);
}
