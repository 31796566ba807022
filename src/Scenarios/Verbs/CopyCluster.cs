namespace Ocf.Scenarios;

/// <summary>A verb that starts a second cluster with the same name and key, which competes at the witnesses.</summary>
internal sealed record CopyCluster(ClusterCopyKind Mode) : DirectVerb
{
    private static readonly (string Word, ClusterCopyKind Value)[] ModeNames =
        [("restored", ClusterCopyKind.Restored), ("cloned", ClusterCopyKind.Cloned)];

    internal static VerbKind Definition { get; } = new(
        "copy-cluster", VerbFamily.Outside,
        """
        description: >-
          A copy of the cluster runs on other machines until the step's 'for' time ends. The copy reaches no node, but
          it does reach the arbiters and quorum disks, and asks them for the vote and for each ticket. The simulator
          runs a model of the copy.
        enum: [restored, cloned]
        enumDescriptions:
          - A backup is restored, as in a drill. The copy has quorum, and loses all nodes but one from time to time.
          - The disk of the first member with quorum is cloned, and the clone starts alone.
        examples:
          - restored
        """,
        (reading, value) =>
            new CopyCluster(reading.Values.Word(value, "'copy-cluster'", ClusterCopyKind.Restored, ModeNames)))
    {
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.CopyCluster];

    internal override YamlNode Write(StepWriter steps) => MappingBuilder.CreateScalar(Words.Of(ModeNames, Mode));

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) => [this];

    internal override Action Execute(IScenarioHost host)
    {
        host.Report(
            Kind.Name, node: null, $"a {Words.Of(ModeNames, Mode)} copy of the cluster starts on other machines");
        var stopCopy = host.Injector.CopyCluster(Mode);
        return () =>
        {
            stopCopy();
            host.Report(node: null, new Healed("the copy of the cluster is switched off"));
        };
    }
}
