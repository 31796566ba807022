using System.CommandLine;
using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// Builds and runs operator commands such as standby, move and restart. A command is sent to the local node, which
/// forwards it. It ends when the cluster has carried it out, has refused it, or cannot tell the outcome.
/// </summary>
internal static class ChangeCommand
{
    public static Command Create(OperatorActionKind kind, Terminal terminal)
    {
        var resource = CreateResourceArgument(kind);
        var node = CreateNodeArgument(kind);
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
        var force = new Option<bool>("--force") { Description = "Let no client veto it" };
        if (kind.Action == OperatorAction.Move) force.Description = "Keep the move even if it cannot happen now";
        if (kind.Action is OperatorAction.Leave or OperatorAction.Move) command.Add(force);
        command.SetAction(async (parsed, stop) =>
        {
            // Returns null for an argument that this kind of command does not have.
            string? ValueIfAccepted(Argument<string?> argument) =>
                arguments.Contains(argument) ? parsed.GetValue(argument) : null;
            var requested = new ClusterCommand(kind.Action, ValueIfAccepted(resource), ValueIfAccepted(node))
            {
                Timeout = TimeSpan.FromSeconds(parsed.GetValue(timeout)),
                NoWait = parsed.GetValue(noWait),
                Lifetime = parsed.GetValue(lifetime),
                Force = parsed.GetValue(force),
            };
            await SendAsync(requested, LocalNode.ResolveSocketPath(parsed.GetValue(socket)), parsed.GetValue(dryRun),
                terminal, stop);
        });
        return command;
    }

    private static Argument<string?> CreateResourceArgument(OperatorActionKind kind)
    {
        var resource = new Argument<string?>("RESOURCE") { Description = "Its id, or that of its group" };
        if (ImpliedCommands.MayOmitResource(kind.Action))
        {
            resource.Arity = ArgumentArity.ZeroOrOne;
            resource.Description = "Its id or group (default: all)";
        }

        return resource;
    }

    private static Argument<string?> CreateNodeArgument(OperatorActionKind kind)
    {
        var defaultValue = DescribeDefaultNode(kind);
        var node = new Argument<string?>("NODE")
        {
            Description = $"Which node (default: {defaultValue})",
            Arity = ArgumentArity.ZeroOrOne,
        };
        if (kind.Action == OperatorAction.ForcePromote)
        {
            node.Arity = ArgumentArity.ExactlyOne;
            node.Description = "The node of that copy";
        }

        return node;
    }

    /// <summary>Returns the help text for which node a command applies to if it names none.</summary>
    private static string DescribeDefaultNode(OperatorActionKind kind)
    {
        if (kind.Subject == OperatorSubject.Node) return "the one asked";
        if (kind.Action == OperatorAction.Move) return "any other, by a ban where it runs";
        return kind.IsSwitchover ? "the standby with the least lag" : "where it runs";
    }

    public static Option<bool> DryRunOption() =>
        new("--dry-run") { Description = "Print what the cluster would do, and change nothing" };

    /// <summary>
    /// Expands the operator's request into the commands that it implies, and previews or runs them one after another.
    /// </summary>
    public static async Task SendAsync(
        ClusterCommand requested, string socket, bool isDryRun, Terminal terminal, CancellationToken stop)
    {
        requested = await ImpliedCommands.ResolveAsync(requested, socket, isDryRun, terminal, stop);
        var commands = await ImpliedCommands.ExpandAsync(requested, socket, stop);
        if (commands.Length == 0) terminal.Output.WriteLine($"{requested}: nothing to change");
        // For the report of a dry run: nothing would change, unless the preview of a command below says otherwise.
        terminal.DryRun.WouldChange ??= false;
        ClusterStatus? lastStatus = null;
        foreach (var command in commands)
        {
            var previews = new DryRunRunner($"{command}", socket, terminal, stop);
            var risks = await FindDlmRisksAsync(command, socket, stop);
            if (isDryRun)
            {
                var preview = AdjustForOptions(command, await previews.GetAsync(ToPreviewRequest(command)));
                preview = preview with { Consequences = [.. preview.Consequences, .. risks] };
                DryRunRunner.Print($"{command}", preview, terminal);
                continue;
            }

            DryRunRunner.Confirm($"{command}", risks, terminal);
            if (MayHarm(command.Action)) await previews.ConfirmIfHarmfulAsync(ToPreviewRequest(command));
            if (command.Action == OperatorAction.ForcePromote)
            {
                // A forced promotion gives up data, so always show the loss to the operator first.
                var promotionPreview = await previews.GetAsync(ToPreviewRequest(command));
                DryRunRunner.Confirm($"{command}", ConsequencesOrThrow(command, promotionPreview), terminal);
            }

            // 'ocf node lock' makes a node leave the cluster. If that is the local node, no status follows.
            var stopsLocalNode =
                command.Action == OperatorAction.Lock && await IsLocalNodeAsync(command.Node, socket, stop);
            var outcome = await RunOnClusterAsync(command, socket, stop);
            if (!stopsLocalNode) EnsureStatusIsComplete(command, outcome.Status);
            PrintOutcome(command, outcome, terminal);
            lastStatus = outcome.Status;

            // A move without a target node is sent as a ban. Without a lifetime, the ban stays until it is cleared.
            var isMoveSentAsBan = command.Action != requested.Action;
            if (isMoveSentAsBan && command.Lifetime == TimeSpan.Zero)
                terminal.Error.WriteLine(
                    $"warning: {command.Resource} stays off {command.Node}, even if no other node is left, until "
                    + $"'ocf resource clear {command.Resource}'");
        }

        await PacemakerPresence.WarnIfIgnoredAsync(requested, socket, terminal, stop);
        // Judge only the last status, because one command may depend on the next, as when both a group and one of its
        // members are enabled.
        if (Array.Exists(commands, command => IsStateUnreached(command, lastStatus)))
            throw new CommandFailure(
                ExitCode.NotReached,
                $"{requested}: the command stays in force, but its state is not reached; see 'ocf status'");
    }

    /// <summary>Fails if the status cannot show whether the commanded state is reached.</summary>
    public static void EnsureStatusIsComplete(ClusterCommand command, ClusterStatus? after)
    {
        if (command.NoWait || !CommandEffectCheck.NeedsCheck(command.Action)) return;
        // Accept an incomplete status from a node of release 0.1.0. That release gathers the members' reports only on
        // the coordinator, so such a status is normal.
        if (after is { IsComplete: true } or { IsOfEarlierRelease: true }) return;
        var unreportedNodes =
            after?.Nodes.Where(each => each.IsMember && !each.HasReported).Select(each => each.Name).ToList();
        var why = unreportedNodes is [_, ..]
            ? $"no report from {string.Join(", ", unreportedNodes)}"
            : "no status from this node";
        throw new CommandFailure(
            ExitCode.Indeterminate, $"{command}: accepted, but not known to be done: {why}; see 'ocf status'");
    }

    /// <summary>
    /// Returns the risks of putting a node that runs the kernel's distributed lock manager (DLM) into maintenance. They
    /// are derived from the status and not from a dry run, because after a package upgrade the node still runs the
    /// earlier release, whose dry run may not report them. If the status is unavailable, this returns no risks, and
    /// the command itself then reports the fault.
    /// </summary>
    private static async Task<Consequence[]> FindDlmRisksAsync(
        ClusterCommand command, string socket, CancellationToken stop)
    {
        if (command.Action != OperatorAction.Maintenance) return [];
        try
        {
            var status = await LocalNode.StatusAsync(socket, stop);
            var node = command.Node is { } named ? status.NormalizeNodeName(named) : status.Details.Node;
            return status.Resources.Any(each => each.Agent == KernelDlm.Agent && each.MayBeOn(node))
                ? [Consequences.DescribeDlmMaintenance(node)]
                : [];
        }
        catch (CommandFailure)
        {
            return [];
        }
    }

    /// <summary>
    /// Returns whether the command targets the local node. A locked node exits, and so returns no status afterwards.
    /// </summary>
    private static async Task<bool> IsLocalNodeAsync(string? node, string socket, CancellationToken stop)
    {
        if (node is null) return true;
        var status = await LocalNode.StatusAsync(socket, stop);
        return status.NormalizeNodeName(node) == status.Details.Node;
    }

    /// <summary>
    /// Returns whether the status shows that the commanded state was not reached. Always false without a status, as for
    /// a command that does not wait, and in the compatibility mode that treats an accepted command as a success.
    /// </summary>
    private static bool IsStateUnreached(ClusterCommand command, ClusterStatus? after) =>
        after is not null && !CompatibilityMode.AcceptsUnreachedState
        && !new CommandEffectCheck(after.ToSnapshot().Status, command.ToRequest()).HasTakenEffect;

    /// <summary>
    /// Returns whether an action needs a check for harmful consequences. The other actions stop nothing, or only what
    /// they name and its dependents.
    /// </summary>
    private static bool MayHarm(OperatorAction action) => action is OperatorAction.Leave or OperatorAction.Lock
        or OperatorAction.Standby or OperatorAction.Move or OperatorAction.Ban or OperatorAction.Unmove
        or OperatorAction.Unmaintenance or OperatorAction.Manage or OperatorAction.Switchover;

    private static PreviewCommand ToPreviewRequest(ClusterCommand command)
    {
        try
        {
            var request = command.ToRequest();
            return new PreviewCommand(request.Action, request.Node, request.Subject);
        }
        catch (RequestRefusedException unknown)
        {
            throw new CommandFailure(ExitCode.NoSuchObject, $"{command}: {unknown.Message}");
        }
    }

    /// <summary>Returns the preview's consequences, or fails if the cluster would refuse the command.</summary>
    private static IReadOnlyList<Consequence> ConsequencesOrThrow(ClusterCommand requested, Previewed preview) =>
        preview.Objection == ""
            ? preview.Consequences
            : throw new CommandFailure(
                ExitCode.Unsatisfied, $"{requested}: refused, nothing was changed: {preview.Objection}");

    /// <summary>
    /// Corrects a preview for the options that its request does not carry. A command with a lifetime always changes
    /// something, and a forced move is not refused.
    /// </summary>
    private static Previewed AdjustForOptions(ClusterCommand command, Previewed preview) => preview with
    {
        IsSoAlready = preview.IsSoAlready && command.Lifetime == TimeSpan.Zero,
        Objection = command is { Action: OperatorAction.Move, Force: true } ? "" : preview.Objection,
    };

    private static async Task<CommandOutcome> RunOnClusterAsync(
        ClusterCommand requested, string socket, CancellationToken stop)
    {
        using var note = new InterruptionNote($"{requested}: interrupted, and may be done; see 'ocf status'");
        try
        {
            return await new Cluster(socket).Orders.RunAsync(requested, stop);
        }
        catch (NodeUnavailableException)
        {
            throw LocalNode.NoNodeFailure(socket);
        }
        catch (Exception fault) when (ExitCode.FromException(fault) is { } code)
        {
            throw new CommandFailure(code, code switch
            {
                // A withdrawn move was tried before it was refused, so "nothing was changed" might be untrue.
                _ when fault is RequestRefusedException { IsWithdrawn: true } => $"{requested}: {fault.Message}",
                ExitCode.Unsatisfied => $"{requested}: refused, nothing was changed: {fault.Message}",
                ExitCode.Indeterminate => $"{requested}: not known to be done: {fault.Message}; see 'ocf status'",
                ExitCode.NoSuchObject => $"{requested}: {fault.Message}",
                _ => fault.Message,
            });
        }
    }

    private static void PrintOutcome(ClusterCommand requested, CommandOutcome outcome, Terminal terminal)
    {
        // Shortfall describes what the command did not achieve. For a restart that is an error if the resource does not
        // run afterwards. For other commands it is only mentioned below, because they stay in force.
        if (requested is { Action: OperatorAction.Restart, Resource: { } id }
            && outcome is { Status: { } status, Shortfall: { } obstacle })
        {
            var isAnyPartDown =
                status.Resources.Any(each => each.IsPartOf(id) && !each.IsDisabled && !each.RunsOn.Any());
            if (isAnyPartDown)
                throw new CommandFailure(ExitCode.NotReached, $"{requested}: it does not run: {obstacle}");
        }

        var result = "nothing to change";
        if (outcome.HasChanged)
            result = requested.NoWait || IsStateUnreached(requested, outcome.Status) ? "accepted" : "done";
        // If the cluster chose the target of a switchover, name it.
        if (requested is { Action: OperatorAction.Switchover, Node: null, Resource: { } clone })
        {
            // The competing instances of a promotable clone are the promoted ones.
            var primaryNotes =
                from resource in outcome.Status?.Resources ?? []
                where resource.IsPartOf(clone)
                from primary in resource.CompetingInstances
                select $", {primary.Node} is the primary";
            result += primaryNotes.FirstOrDefault();
        }

        terminal.Output.WriteLine($"{requested}: {result}{(outcome.Shortfall is { } why ? $", but {why}" : "")}");
    }
}
