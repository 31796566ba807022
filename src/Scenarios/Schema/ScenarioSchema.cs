namespace Ocf.Scenarios;

/// <summary>
/// The JSON schema of scenario files, for editors. The scenario reader checks what the schema cannot express. The parts
/// about verbs are generated from the verb definitions, and a test writes them into the file that editors use.
/// </summary>
public static class ScenarioSchema
{
    public static string Text { get; } = VerbSchemaWriter.InsertVerbs(EmbeddedFile.Schema, StandardVerbs.All);
}
