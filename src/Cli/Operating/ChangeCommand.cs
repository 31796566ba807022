using System.CommandLine;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// A command that changes something in the cluster: given to the node of this machine, which passes it on. It ends when
/// the cluster has done it, has refused it, or cannot say.
/// </summary>
internal static class ChangeCommand
{
    /// <summary>How much longer than the node may take the program waits for it.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(10);

    public static Command Create(OperatorActionKind kind, Terminal terminal)
    {
        var resource = new Argument<string?>("RESOURCE") { Description = "Its id, or that of its group" };
        var node = kind.Subject == OperatorSubject.Node
            ? new Argument<string?>("NODE")
            {
                Description = "Which node (default: the one asked)",
                Arity = ArgumentArity.ZeroOrOne,
            }
            : new Argument<string?>("NODE") { Description = "Which node" };
        Argument<string?>[] arguments = kind.Subject switch
        {
            OperatorSubject.Node => [node],
            OperatorSubject.GroupAndNode => [resource, node],
            _ => [resource],
        };
        var socket = LocalNode.SocketOption();
        resource.CompleteResources();
        node.CompleteNodes();
        var noWait = new Option<bool>("--no-wait")
        {
            Description = "End when the cluster has accepted it, not when it is carried out",
        };
        var dryRun = DryRunOption();
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");
        var command = new Command(kind.Word, kind.Summary) { socket, noWait, dryRun, timeout };
        foreach (var argument in arguments) command.Add(argument);
        var lifetime = LifetimeOption.Create();
        if (kind.HasLifetime) command.Add(lifetime);
        var force = new Option<bool>("--force") { Description = "Let no program veto it" };
        if (kind.Action == OperatorAction.Leave) command.Add(force);
        command.SetAction(async (parsed, stop) =>
        {
            var seconds = parsed.GetValue(timeout);
            string? Given(Argument<string?> argument) =>
                arguments.Contains(argument) ? parsed.GetValue(argument) : null;
            var asked = new ControlRequest(
                kind.Word, Given(node), Given(resource), seconds, NoWait: parsed.GetValue(noWait),
                Force: parsed.GetValue(force));
            var patience = TimeSpan.FromSeconds(seconds) + Grace;
            var isTrial = parsed.GetValue(dryRun);
            // A node of an earlier release does not know this verb, and so does not carry the command out.
            var sent = isTrial
                ? asked with { Do = "foresee", Command = kind.Word }
                : asked.For(parsed.GetValue(lifetime));
            var answer = await LocalNode.AskAsync(parsed.GetValue(socket), sent, patience, stop);
            return isTrial ? Foretell(Text(asked), answer, terminal) : Tell(asked, answer, terminal);
        });
        return command;
    }

    private static string Text(ControlRequest asked) =>
        string.Join(' ', new[] { asked.Do, asked.Resource, asked.Node }.OfType<string>());

    public static Option<bool> DryRunOption() =>
        new("--dry-run") { Description = "Say what the cluster would do, and do nothing" };

    /// <summary>Says what a node has answered that was asked what would follow.</summary>
    /// <param name="what">The command, such as "move vip bob".</param>
    public static int Foretell(string what, ControlAnswer answer, Terminal terminal)
    {
        if (answer.Steps is not { } steps)
            throw new CommandFailure(
                answer.Outcome == OperatorOutcome.Unknown ? ExitCode.Indeterminate : ExitCode.NoSuchObject,
                $"{what}: {answer.Error}");
        terminal.Output.WriteLine($"{what}: the cluster would {(steps.Count == 0 ? "do nothing" : "do this:")}");
        foreach (var step in steps) terminal.Output.WriteLine($"  {step}");
        return ExitCode.Success;
    }

    private static int Tell(ControlRequest asked, ControlAnswer answer, Terminal terminal)
    {
        var what = Text(asked);
        switch (answer.Outcome)
        {
            case OperatorOutcome.Done:
                var end = answer.WasSoAlready ? "nothing to change" : asked.NoWait ? "accepted" : "done";
                terminal.Output.WriteLine($"{what}: {end}{(answer.Shortfall is { } why ? $", but {why}" : "")}");
                return ExitCode.Success;
            case OperatorOutcome.Refused:
                throw new CommandFailure(ExitCode.Unsatisfied, $"{what}: refused, nothing was changed: {answer.Error}");
            case OperatorOutcome.Unknown:
                throw new CommandFailure(
                    ExitCode.Indeterminate, $"{what}: not known to be done: {answer.Error}; see 'ocf status'");
            default:
                throw new CommandFailure(ExitCode.NoSuchObject, $"{what}: {answer.Error}");
        }
    }
}
