using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf history</c>: checks a recorded history of a process group, from any system, for view agreement and delivery
/// guarantees.
/// </summary>
internal static class HistoryCommand
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("HISTORY") { Description = "JSON lines; see docs/reference/client-groups.md" };
        var sameView = new Option<bool>("--same-view")
        {
            Description = "A message may arrive in a later view than that in which it was sent",
        };
        var check = new Command("check", "Check view agreement and the delivery guarantees of messages")
        {
            file, sameView,
        };
        check.SetAction(parsed =>
            Check(Read(parsed.GetRequiredValue(file)), parsed.GetValue(sameView), terminal));
        return new Command("history", "Judge the history of a group of processes") { check };
    }

    private static IReadOnlyList<GroupEntry> Read(string path)
    {
        try
        {
            using var lines = new StreamReader(path);
            var result = GroupHistoryReader.Read(lines, path);
            return result.Error == "" ? result.Entries : throw new CommandFailure(ExitCode.Usage, result.Error);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.Usage, $"cannot read '{path}': {fault.Message}");
        }
    }

    private static int Check(IReadOnlyList<GroupEntry> history, bool skipsSendingViewRule, Terminal terminal)
    {
        // With --same-view, skip the rule SendingView, which demands that a message is delivered in the view in which
        // it was sent. GroupJudge checks all rules except the one that is passed to it.
        var checker = skipsSendingViewRule ? new GroupJudge(GroupJudge.SendingView) : new GroupJudge();
        foreach (var entry in history) checker.Add(entry);
        checker.End();
        foreach (var rule in checker.Rules)
        {
            var offence = checker.Offences.FirstOrDefault(each => each.Rule == rule);
            terminal.Output.WriteLine(offence is null
                ? $"{terminal.ColorSuccess("held")}    {rule}: {rule.Sentence}"
                : $"{terminal.ColorFailure("broken")}  {rule}: {offence.Sentence}{FormatLineNumber(offence)}");
        }

        return checker.Offences.Count == 0 ? ExitCode.Success : ExitCode.ClaimFailed;
    }

    private static string FormatLineNumber(GroupOffence offence) => offence.Line > 0 ? $" (line {offence.Line})" : "";
}
