using Ocf.Changes;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The verbs that start a multi-step procedure: <c>ocf node add</c>, <c>node remove</c> and <c>cluster rotate-key</c>.
/// </summary>
/// <param name="Nodes">The nodes to add or remove, or the one at which the key is rotated.</param>
internal sealed record ProcedureVerb(ProcedureKind Procedure, NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind AddNodeDefinition { get; } = CreateDefinition(
        "add-node", ProcedureKind.AddNode, UseOfFor.Refused,
        "An operator gives a new node the cluster file and the key, starts it, and has it added to the cluster.");

    internal static VerbKind RemoveNodeDefinition { get; } = CreateDefinition(
        "remove-node", ProcedureKind.RemoveNode, UseOfFor.Allowed,
        "An operator has the node removed, without force. It is added again when the step's 'for' time ends.");

    internal static VerbKind RotateKeyDefinition { get; } = CreateDefinition(
        "rotate-key", ProcedureKind.RotateKey, UseOfFor.Refused,
        "An operator has the cluster key replaced, at this node or, if that has no quorum, at another.");

    public override VerbKind Kind => Procedure switch
    {
        ProcedureKind.AddNode => AddNodeDefinition,
        ProcedureKind.RemoveNode => RemoveNodeDefinition,
        _ => RotateKeyDefinition,
    };

    // The capability RemoveNode covers adding a node too.
    internal override IReadOnlyList<Act> RequiredOperations =>
        [Procedure == ProcedureKind.RotateKey ? Act.RotateKey : Act.RemoveNode];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveAny(Nodes) }];

    internal override Action Execute(IScenarioHost host)
    {
        var nodes = host.GetTargets(Nodes, Kind.Name);
        foreach (var node in nodes) host.Injector.RunProcedure(Procedure, node);
        // The returned action undoes the step when its 'for' time ends. Only a removal has an undo: adding the nodes.
        if (Procedure != ProcedureKind.RemoveNode) return NoUndo;
        return () =>
        {
            foreach (var node in nodes) host.Injector.RunProcedure(ProcedureKind.AddNode, node);
        };
    }

    private static VerbKind CreateDefinition(string name, ProcedureKind kind, UseOfFor forUsage, string description) =>
        new(
        name, VerbFamily.Operator,
        $"""
        description: {description}
        $ref: "#/definitions/nodes"
        examples:
          - n2
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new ProcedureVerb(kind, nodes) : null)
    {
        For = forUsage,
    };
}
