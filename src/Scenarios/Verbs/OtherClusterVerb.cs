using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Runs another verb (the action of a scenario step, such as <c>crash</c>) on the scenario's second cluster, which the
/// key <c>other-cluster</c> defines. A scenario writes this as a step <c>other-site</c> whose value is the inner verb.
/// </summary>
/// <param name="TargetCluster">The second cluster, whose nodes and resources the inner verb names.</param>
internal sealed record OtherClusterVerb(Verb Inner, ClusterConfiguration TargetCluster) : Verb
{
    public override VerbKind Kind => OtherSite.Definition;

    public override Lasting Lasts => Inner.Lasts;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.OtherSites];

    public override bool IsEndedBy(Verb later) => later is OtherClusterVerb other && Inner.IsEndedBy(other.Inner);

    internal override YamlNode Write(StepWriter steps) =>
        new MappingBuilder().Add(Inner.Kind.Name, Inner.Write(new StepWriter(TargetCluster, steps: []))).Mapping;

    internal override void Run(StepExecution run, Action onDone) =>
        run.Host.RunOnOtherCluster(stage => run.ExecuteOn(stage, Inner, onDone));

    /// <summary>Parses the value of an <c>other-site</c> step. Returns null after reporting an error.</summary>
    internal static Verb? Read(VerbParseContext parseContext, YamlMapping value)
    {
        if (parseContext.Context.OtherCluster is not { } otherContext)
            return ReportErrorAndReturnNull(
                Codes.MissingKey, "a verb in 'other-site' needs 'other-cluster'; add or correct that key");
        if (value.Entries is not [var (key, arguments)])
            return ReportErrorAndReturnNull(
                Codes.NotOneVerb, "'other-site' takes one verb, such as crash; 'for' stands beside it");
        if (otherContext.Verbs.Find(key.Value) is not { } kind)
            return ReportErrorAndReturnNull(
                Codes.NotOneVerb,
                $"'other-site' takes one verb, and '{key.Value}' is none."
                + Suggestion.Hint(key.Value, otherContext.Verbs.Kinds.Select(each => each.Name), "verbs"));
        var innerParseContext = new VerbParseContext(otherContext, kind.Name, inRolling: false, parseContext.Duration);
        if (kind.Read(innerParseContext, arguments) is not { } verb) return null;

        // The key 'for' gives the time after which a step is undone. It may be written beside 'other-site' or inside
        // the inner verb. Either way, the inner verb's kind decides whether the key is forbidden or required.
        parseContext.Duration = innerParseContext.Duration;
        if (innerParseContext.Duration is not null && kind.For is UseOfFor.Refused or UseOfFor.DownFor)
            return ReportErrorAndReturnNull(Codes.Contradiction, $"'{kind}' takes no 'for'");
        if (innerParseContext.Duration is null && kind.For == UseOfFor.Needed)
            return ReportErrorAndReturnNull(Codes.MissingKey, $"'{kind}' lacks 'for': {kind.ForSays}");
        if (verb.GetParts(otherContext.Cluster).FirstOrDefault(AffectsWholeRun) is { } part)
            return ReportErrorAndReturnNull(
                Codes.Contradiction, $"this '{part.Kind}' cannot stand inside 'other-site'");
        return new OtherClusterVerb(verb, otherContext.Cluster);

        Verb? ReportErrorAndReturnNull(string code, string message)
        {
            parseContext.ReportError(value.Place, code, message);
            return null;
        }
    }

    private static bool AffectsWholeRun(Verb verb) =>
        verb is OtherSite or CopyCluster or Upgrade or Wait or Stop or FaultBudget;
}
