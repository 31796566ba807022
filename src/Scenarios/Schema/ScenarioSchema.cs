namespace Ocf.Scenarios;

/// <summary>
/// The JSON schema of scenario files, for editors. What it cannot say, the reader checks. What it says of verbs comes
/// from the verbs: a test writes it into the file that editors use.
/// </summary>
public static class ScenarioSchema
{
    public static string Text { get; } = VerbSchema.With(EmbeddedFile.Schema, StandardVerbs.All);
}
