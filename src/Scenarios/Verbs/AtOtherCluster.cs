using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>The form of <see cref="OtherSite"/> that applies an arbitrary verb to <c>other-cluster</c>.</summary>
/// <param name="There">That cluster, whose nodes and resources the verb names.</param>
internal sealed record AtOtherCluster(Verb Does, ClusterConfiguration There) : Verb
{
    public override VerbKind Kind => OtherSite.Word;

    public override Lasting Lasts => Does.Lasts;

    internal override IReadOnlyList<Act> Needs => [Act.OtherSites];

    public override bool IsEndedBy(Verb later) => later is AtOtherCluster other && Does.IsEndedBy(other.Does);

    internal override YamlNode Write(StepWriter steps) =>
        new MappingBuilder().Add(Does.Kind.Name, Does.Write(new StepWriter(There, steps: []))).Mapping;

    internal override void Run(StepRun run, Action done) =>
        run.Stage.EnterOtherCluster(stage => run.DoOn(stage, Does, done));

    internal static Verb? Read(VerbReading reading, YamlMapping value)
    {
        if (reading.Context.OtherCluster is not { } there)
            return Refuse(Codes.MissingKey, "a verb in 'other-site' needs 'other-cluster'; add or correct that key");
        if (value.Entries is not [var (key, given)])
            return Refuse(Codes.NotOneVerb, "'other-site' takes one verb, such as crash; 'for' stands beside it");
        if (there.Verbs.Find(key.Value) is not { } kind)
            return Refuse(
                Codes.NotOneVerb,
                $"'other-site' takes one verb, and '{key.Value}' is none."
                + Suggestion.Hint(key.Value, there.Verbs.Kinds.Select(each => each.Name), "verbs"));
        var inner = new VerbReading(there, kind.Name, inRolling: false, reading.For);
        if (kind.Read(inner, given) is not { } verb) return null;
        reading.For = inner.For;
        if (inner.For is not null && kind.For is UseOfFor.Refused or UseOfFor.DownFor)
            return Refuse(Codes.Contradiction, $"'{kind}' takes no 'for'");
        if (inner.For is null && kind.For == UseOfFor.Needed)
            return Refuse(Codes.MissingKey, $"'{kind}' lacks 'for': {kind.ForSays}");
        return verb.Parts(there.Cluster).FirstOrDefault(IsOfWholeRun) is { } part
            ? Refuse(Codes.Contradiction, $"this '{part.Kind}' cannot stand inside 'other-site'")
            : new AtOtherCluster(verb, there.Cluster);

        Verb? Refuse(string code, string why)
        {
            reading.Error(value.Place, code, why);
            return null;
        }
    }

    private static bool IsOfWholeRun(Verb verb) =>
        verb is OtherSite or CopyCluster or Upgrade or Wait or Stop or FaultBudget;
}
