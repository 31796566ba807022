using Ocf.Changes;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The verbs that start a multi-step procedure: <c>ocf node add</c>, <c>node remove</c> and <c>cluster rotate-key</c>.
/// </summary>
/// <param name="Nodes">The nodes to add or remove, or the one at which the key is rotated.</param>
internal sealed record ProcedureVerb(ProcedureKind Procedure, NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Add { get; } = WordOf(
        "add-node", ProcedureKind.AddNode, UseOfFor.Refused,
        "An operator starts a node that the cluster file lacks with the file and the key, and has it added.");

    internal static VerbKind Remove { get; } = WordOf(
        "remove-node", ProcedureKind.RemoveNode, UseOfFor.Allowed,
        "An operator has the node removed, and added again at the end of for. A refusal is not forced.");

    internal static VerbKind Rotate { get; } = WordOf(
        "rotate-key", ProcedureKind.RotateKey, UseOfFor.Refused,
        "An operator has the cluster key replaced, at this node or, if that has no quorum, at another.");

    public override VerbKind Kind => Procedure switch
    {
        ProcedureKind.AddNode => Add,
        ProcedureKind.RemoveNode => Remove,
        _ => Rotate,
    };

    internal override IReadOnlyList<Act> Needs =>
        [Procedure == ProcedureKind.RotateKey ? Act.RotateKey : Act.RemoveNode];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [this with { Nodes = choose.Any(Nodes) }];

    internal override Action Do(IStage stage)
    {
        var nodes = stage.Targets(Nodes, Kind.Name);
        foreach (var node in nodes) stage.Acts.Run(Procedure, node);
        if (Procedure != ProcedureKind.RemoveNode) return Nothing;
        return () =>
        {
            foreach (var node in nodes) stage.Acts.Run(ProcedureKind.AddNode, node);
        };
    }

    private static VerbKind WordOf(string name, ProcedureKind kind, UseOfFor use, string description) => new(
        name, VerbFamily.Operator,
        $"""
        description: {description}
        $ref: "#/definitions/nodes"
        examples:
          - n2
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new ProcedureVerb(kind, nodes) : null)
    {
        For = use,
    };
}
