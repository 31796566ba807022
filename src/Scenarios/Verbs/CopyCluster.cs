namespace Ocf.Scenarios;

/// <summary>A verb that starts a second cluster with the same name and key, which competes at the witnesses.</summary>
internal sealed record CopyCluster(CopyKind How) : DirectVerb
{
    private static readonly (string Word, CopyKind Value)[] Kinds =
        [("restored", CopyKind.Restored), ("cloned", CopyKind.Cloned)];

    internal static VerbKind Word { get; } = new(
        "copy-cluster", VerbFamily.Outside,
        """
        description: >-
          A copy of the cluster runs on other machines until the end of for. It reaches no node, but the arbiters and
          quorum disks, where it asks for the vote and for each ticket. The simulator runs a model of it.
        enum: [restored, cloned]
        enumDescriptions:
          - A backup is restored, as in a drill. The copy has quorum, and loses all nodes but one from time to time.
          - The disk of the first member with quorum is cloned, and the clone starts alone.
        examples:
          - restored
        """,
        (reading, value) => new CopyCluster(reading.Values.Word(value, "'copy-cluster'", CopyKind.Restored, Kinds)))
    {
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> Needs => [Act.CopyCluster];

    internal override YamlNode Write(StepWriter steps) => MappingBuilder.Word(Words.Of(Kinds, How));

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [this];

    internal override Action Do(IStage stage)
    {
        stage.Report(Kind.Name, node: null, $"a {Words.Of(Kinds, How)} copy of the cluster starts on other machines");
        var end = stage.Acts.CopyCluster(How);
        return () =>
        {
            end();
            stage.Report(node: null, new Healed("the copy of the cluster is switched off"));
        };
    }
}
