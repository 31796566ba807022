namespace Ocf.Scenarios;

/// <summary>A verb that edits the cluster file with an <c>ocf</c> command, using that command's real code.</summary>
internal sealed record EditCluster(string Command) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "edit", VerbFamily.Operator,
        """
        description: >-
          An operator edits the configuration with these arguments of ocf: property set, constraint add, constraint
          remove or resource update. Edits accumulate, and each is undone when its step's 'for' time ends. A changed
          parameter restarts its resource, but simulated agents reload a parameter whose name begins with "reloadable".
        type: string
        examples:
          - constraint add location vip avoids n1
          - resource update vip ip=192.0.2.7
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "edit", "An operator changes a property, a constraint or a resource.", ChaosNeeds.Resources,
                verb => verb is EditCluster { SetsParameter: false }, CreateRandom),
            ChaosKind.ForCommand(
                "set-parameter", "An operator changes a parameter of a resource.", ChaosNeeds.Resources,
                verb => verb is EditCluster { SetsParameter: true }, CreateRandomParameterEdit),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Reconfigure];

    /// <summary>Whether the command has the form <c>resource update ID NAME=VALUE</c>.</summary>
    private bool SetsParameter => Command.Split(' ') is ["resource", "update", _, var first, ..] && first.Contains('=');

    internal override YamlNode Write(StepWriter steps) => MappingBuilder.CreateScalar(Command);

    internal override Action Execute(IScenarioHost host)
    {
        host.Report(Definition.Name, node: null, $"an operator runs '{Command}'");
        if (host.ReportIfRefused(Command, host.Injector.Editor.AddEdit(Command))) return NoUndo;
        return () =>
        {
            host.Report(Definition.Name, node: null, $"an operator takes back '{Command}'");
            host.ReportIfRefused("config apply", host.Injector.Editor.RemoveEdit(Command));
        };
    }

    private static EditCluster CreateRandom(ChaosDraw draw)
    {
        var group = draw.Cluster.Groups[draw.Group];
        var node = draw.OneOf<string>([.. draw.Cluster.Names]);
        var property = draw.OneOf("stop-all-resources=true", "batch-limit=1", "node-action-limit=1");
        // A single instance of a globally unique clone has no entry in the file, so set a property instead.
        if (group.Instance is not null) return new EditCluster($"property set {property}");
        var score = draw.OneOf("-INFINITY", "200");
        var addConstraint = $"constraint add location {group.Id} on {node} score={score}";
        // In a group of several members, stop the last one. For a single resource, change its monitor instead.
        var updateResource = group.Members is [_, .., var last]
            ? $"resource update {last.Id} meta target-role=Stopped"
            : $"resource update {group.Members[0].Id} op monitor timeout=30s";
        return new EditCluster(draw.OneOf($"property set {property}", addConstraint, updateResource));
    }

    /// <summary>
    /// Sets a parameter that restarts the resource ("port", two times in three) or one that reloads it. An instance of
    /// a globally unique clone has no entry of its own in the file, so another kind of edit is drawn for it.
    /// </summary>
    private static EditCluster CreateRandomParameterEdit(ChaosDraw draw) =>
        draw.Cluster.Resources[draw.Resource] is { Instance: null } resource
            ? new($"resource update {resource.Id} {draw.OneOf("port", "port", "reloadable")}={draw.Between(1, 3)}")
            : CreateRandom(draw);

    private static EditCluster? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.Values.Scalar(value, "'edit'") is not { } command) return null;
        if (reading.Context.CheckEdit(command.Value) is { } error)
            reading.ReportError(value.Place, Codes.BadCluster, error);
        return new EditCluster(command.Value);
    }
}
