using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A verb that makes a resource agent, or the resource itself, faulty.</summary>
/// <param name="Resource">Index in <c>ClusterConfiguration.Resources</c>.</param>
/// <param name="Nodes">The affected nodes; <see cref="ChoiceKind.All"/> by default.</param>
/// <param name="Action">The affected action of the agent. Ignored for <see cref="ResourceFaultKind.Die"/>.</param>
/// <param name="ExitCode">
/// What the agent exits with, for <see cref="ResourceFaultKind.Fail"/>, <see cref="ResourceFaultKind.Lie"/> and
/// <see cref="ResourceFaultKind.Partial"/>.
/// </param>
/// <param name="Count">The number of affected actions, or null for all until <see cref="Step.For"/> has passed.</param>
/// <param name="Takes">How long the action takes, for <see cref="ResourceFaultKind.Slow"/>.</param>
public sealed record FailResource(
    int Resource,
    NodeSelector Nodes,
    ResourceFaultKind How,
    AgentAction Action,
    int ExitCode,
    int? Count,
    SpanDistribution Takes) : DirectVerb
{
    /// <summary>The exit code of a monitor that finds the resource stopped (OCF_NOT_RUNNING).</summary>
    private const int NotRunning = 7;

    private static readonly (string Word, ResourceFaultKind Value)[] KindNames =
    [
        ("fail", ResourceFaultKind.Fail), ("hang", ResourceFaultKind.Hang), ("lie", ResourceFaultKind.Lie),
        ("die", ResourceFaultKind.Die), ("slow", ResourceFaultKind.Slow), ("never-ends", ResourceFaultKind.NeverEnds),
        ("partial", ResourceFaultKind.Partial), ("report", ResourceFaultKind.Report),
        ("cannot-run", ResourceFaultKind.CannotRun),
    ];

    private static readonly (string Word, AgentAction Value)[] ActionNames =
    [
        ("start", AgentAction.Start), ("stop", AgentAction.Stop), ("monitor", AgentAction.Monitor),
        ("promote", AgentAction.Promote), ("demote", AgentAction.Demote),
        ("migrate_to", AgentAction.MigrateTo), ("migrate_from", AgentAction.MigrateFrom),
        ("reload", AgentAction.Reload), ("notify", AgentAction.Notify),
    ];

    internal static VerbKind Definition { get; } = new(
        "fail-resource", VerbFamily.Outside,
        """
        description: A resource or its agent has a fault.
        type: object
        required: [id]
        additionalProperties: false
        properties:
          id: {$ref: "#/definitions/id", description: "The id of a resource, not of a group."}
          node:
            $ref: "#/definitions/nodes"
            description: The nodes that are affected. The default is all nodes.
          how:
            enum: [fail, hang, lie, die, slow, never-ends, partial, report, cannot-run]
            default: fail
            description: The kind of the fault.
            enumDescriptions:
              - The agent exits with rc, and the state of the resource does not change.
              - The action is killed at its timeout, and the state of the resource does not change.
              - The agent exits with rc and neither changes nor checks the resource.
              - The resource itself dies once, on the node on which it is active.
              - The action is slow.
              - The action cannot be killed, nor can any later action on that node until the fault ends.
              - A start or stop has its effect, but the agent exits with rc.
              - The resource's own program reports a failure once. The resource's 'watch' must allow reports.
              - The node cannot launch the agent, as when memory or a file that a parameter refers to is missing.
          takes: {$ref: "#/definitions/span", description: "For slow: how long the action takes."}
          action:
            enum: [start, stop, monitor, promote, demote, migrate_to, migrate_from, reload, notify]
            description: The action of the agent. Required for every fault except die and report.
            enumDescriptions:
              - The start action.
              - The stop action.
              - The monitor action.
              - The promotion of an instance of a promotable clone.
              - The demotion of such an instance.
              - The migration of the running resource to another node.
              - The arrival of a migrating resource on its new node.
              - The reload of changed parameters.
              - A notification of an instance of a clone.
          rc:
            type: integer
            minimum: 0
            maximum: 255
            description: >-
              The exit code of the agent. The default is 1; for lie it is 0 (success), and 7 (not running)
              for a monitor.
          count:
            type: integer
            minimum: 1
            description: >-
              The number of actions that are affected. Without this key all are, for the time of 'for' if it
              is given.
          for: {$ref: "#/definitions/span", description: The agent works again after this time.}
        examples:
          - {id: vip, action: stop, how: hang}
          - {id: vip, how: die}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        // An empty list, unlike null, says that this fault can keep the cluster from forming. No other verb repairs it.
        Cures = [],
        Faults = AgentFaults.Kinds,
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts =>
        Count is null && IsAgentFault(How) ? Lasting.UntilEnded : Lasting.AtOnce;

    internal override FailureDomain Domain =>
        How is ResourceFaultKind.Fail or ResourceFaultKind.Hang or ResourceFaultKind.Die
            ? FailureDomain.ForNodes(Nodes)
            : base.Domain;

    internal override IReadOnlyList<Act> RequiredOperations => How switch
    {
        ResourceFaultKind.Die => [Act.EndResource],
        ResourceFaultKind.Report => [Act.Command],
        ResourceFaultKind.NeverEnds => [Act.BlockAgent],
        ResourceFaultKind.CannotRun => [Act.BreakAgentProcess],
        _ => [Act.BreakAgent],
    };

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("id", steps.Cluster.Resources[Resource].Id)
        .Add("node", steps.Nodes.Write(Nodes))
        .Add("how", Words.Of(KindNames, How))
        .AddUnless(!IsAgentFault(How), "action", Words.Of(ActionNames, Action))
        .AddSpan("takes", Takes == SpanDistribution.Zero ? null : Takes)
        .AddUnless(ExitCode == GetDefaultExitCode(How, Action), "rc", $"{ExitCode}")
        .AddUnless(Count is null, "count", $"{Count}")
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    /// <summary>
    /// An agent fault has an effect on any selected node, even one that has yet to boot, because it waits for the next
    /// action. Other faults need the resource to be active there.
    /// </summary>
    internal override bool? HasEffectOn(IFacts facts) =>
        IsAgentFault(How) ? !Nodes.Named.IsEmpty : Nodes.Named.Overlaps(facts.ActiveOn(Resource));

    /// <summary>
    /// Returns whether the fault has really happened. An agent fault waits for a matching action, which only the
    /// simulator can observe. In all other cases the fault counts as having happened.
    /// </summary>
    internal override bool HasTakenEffect(IFacts facts) =>
        !IsAgentFault(How) || facts is not IExactTruth truth || truth.HasAgentFaultTakenEffect(this);

    internal override Action Execute(IScenarioHost host)
    {
        var nodes = Nodes.Named;
        if (How == ResourceFaultKind.Die)
        {
            foreach (var node in nodes) host.Injector.EndResource(node, Resource);
            return NoUndo;
        }

        if (How == ResourceFaultKind.Report)
        {
            var report = new ReportHealth(
                host.Cluster.Resources[Resource].Id, Token: 0, ResourceHealth.Failed, Reason: "", Evidence: "");
            host.Report("agent", node: null, $"{report.Resource} reports a failure");
            foreach (var node in nodes) host.Injector.SendCommand(node, report);
            return NoUndo;
        }

        var repair = host.Injector.BreakAgent(
            nodes,
            new AgentFault(Resource, Action, How, Count) { ExitCode = ExitCode, Duration = Takes, Cause = this });
        var subject = $"{Words.Of(ActionNames, Action)} of {host.Cluster.Resources[Resource].Id}";
        var behaviour = How switch
        {
            ResourceFaultKind.Slow => "take long",
            ResourceFaultKind.NeverEnds => "never end",
            ResourceFaultKind.Partial => "fail although it works",
            ResourceFaultKind.CannotRun => "not be run",
            _ => Words.Of(KindNames, How),
        };
        host.Report("agent", node: null, $"{subject} will {behaviour} on {host.Cluster.NamesOf(nodes)}");
        return () =>
        {
            repair();
            host.Report("agent", node: null, $"{subject} works again");
        };
    }

    private static FailResource? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.ReadMapping(value) is not { } fault) return null;
        reading.ReadFor(fault);
        var resource = reading.ResolveResource(fault.Require("id"));
        var nodes = reading.ReadNodes(fault.Get("node"), "'node'") ?? NodeSelector.All;
        var how = reading.Values.Word(fault.Get("how"), "'how'", ResourceFaultKind.Fail, KindNames);
        var action = ReadAction(reading, fault, how);
        var duration = reading.ReadSlowDuration(fault, how == ResourceFaultKind.Slow, "'how: slow'");
        var exitCode = reading.Values.Number(
            fault.Get("rc"), "'rc'", GetDefaultExitCode(how, action), min: 0, max: 255);
        var count = reading.ReadCount(fault);
        fault.Finish();
        return resource is { } resourceIndex
            ? new FailResource(resourceIndex, nodes, how, action, exitCode, count, duration)
            : null;
    }

    private static AgentAction ReadAction(VerbParseContext reading, MappingReader fault, ResourceFaultKind how)
    {
        var actionNode = how switch
        {
            ResourceFaultKind.Die => fault.Get("action"),
            ResourceFaultKind.Report => null,
            _ => fault.Require("action"),
        };
        if (how == ResourceFaultKind.Die && actionNode is not null)
            reading.ReportError(
                actionNode.Place, Codes.Contradiction, "a resource that dies takes no 'action': no agent is asked");
        var action = reading.Values.Word(actionNode, "'action'", AgentAction.Monitor, ActionNames);
        if (how == ResourceFaultKind.Partial && action == AgentAction.Monitor && actionNode is not null)
            reading.ReportError(
                actionNode.Place,
                Codes.Contradiction,
                "'how: partial' needs 'action: start' or 'action: stop': a monitor has no effect to leave behind");
        return action;
    }

    private static bool IsAgentFault(ResourceFaultKind how) =>
        how is not (ResourceFaultKind.Die or ResourceFaultKind.Report);

    private static int GetDefaultExitCode(ResourceFaultKind how, AgentAction action) => how switch
    {
        ResourceFaultKind.Lie => action == AgentAction.Monitor ? NotRunning : 0,
        _ => 1,
    };
}
