using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Declares a command that local clients can send to a component. It provides a scenario verb that sends the command
/// once, and a kind of workload whose clients send it repeatedly.
/// </summary>
public sealed class ClientCommand
{
    /// <param name="name">The name of the verb and of the kind of workload.</param>
    /// <param name="meaning">What the command does, as a sentence.</param>
    /// <param name="told">
    /// What the command does, as a timeline sentence about the node, omitting the node's name at its start.
    /// </param>
    /// <param name="message">One of <see cref="Hosting.ComponentKind.Commands"/>.</param>
    public ClientCommand(string name, string meaning, string told, Message message)
    {
        TimelineText = told;
        Message = message;
        Workload = new WorkloadKind(name, message);
        Verb = new VerbKind(
            name, VerbFamily.Operator,
            $"""
            description: >-
              {meaning}
            $ref: "#/definitions/nodes"
            examples:
              - n1
            """,
            // Parses the verb's value, which selects the nodes.
            (reading, value) => reading.ReadNodes(value) is { } nodes ? new GiveCommand(this, nodes) : null);
    }

    public VerbKind Verb { get; }

    public WorkloadKind Workload { get; }

    internal string TimelineText { get; }

    internal Message Message { get; }
}

/// <summary>A verb that sends a <see cref="ClientCommand"/> from a local client on each of these nodes.</summary>
public sealed record GiveCommand(ClientCommand Command, NodeSelector Nodes) : DirectVerb
{
    public override VerbKind Kind => Command.Verb;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in host.GetTargets(Nodes, Kind.Name))
        {
            if (!host.CheckReachable(node, Kind.Name)) continue;
            host.Report(Kind.Name, node, Command.TimelineText);
            host.Injector.SendCommand(node, Command.Message);
        }

        return NoUndo;
    }
}
