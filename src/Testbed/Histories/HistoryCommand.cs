using System.CommandLine;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf history</c>: checks a recorded history of a process group, from any system, for view agreement and delivery
/// guarantees.
/// </summary>
internal static class HistoryCommand
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("HISTORY") { Description = "JSON lines; see docs/develop/groups.md" };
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
            var read = GroupHistoryReader.Read(lines, path);
            return read.Error == "" ? read.Entries : throw new CommandFailure(ExitCode.Usage, read.Error);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.Usage, $"cannot read '{path}': {fault.Message}");
        }
    }

    private static int Check(IReadOnlyList<GroupEntry> history, bool sameView, Terminal terminal)
    {
        // The argument names the rule to leave out: that a message is delivered in the view in which it was sent.
        var judge = sameView ? new GroupJudge(GroupJudge.SendingView) : new GroupJudge();
        foreach (var entry in history) judge.Add(entry);
        judge.End();
        foreach (var rule in judge.Rules)
        {
            var offence = judge.Offences.FirstOrDefault(each => each.Rule == rule);
            terminal.Output.WriteLine(offence is null
                ? $"{terminal.Good("held")}    {rule}: {rule.Sentence}"
                : $"{terminal.Bad("broken")}  {rule}: {offence.Sentence}{LineOf(offence)}");
        }

        return judge.Offences.Count == 0 ? ExitCode.Success : ExitCode.ClaimFailed;
    }

    private static string LineOf(GroupOffence offence) => offence.Line > 0 ? $" (line {offence.Line})" : "";
}
