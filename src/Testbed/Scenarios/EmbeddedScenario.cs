using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Reads the scenarios that are embedded in the assembly as resources.</summary>
internal static class EmbeddedScenario
{
    /// <param name="name">The dotted path below <c>src/Testbed</c>, such as <c>Demo.demo.yaml</c>.</param>
    public static Scenario Read(string name) => Parse(ReadText(name), name);

    public static string ReadText(string name)
    {
        var resource = $"Ocf.TestbedCli.{name}";
        using var stream = typeof(EmbeddedScenario).Assembly.GetManifestResourceStream(resource);
        if (stream is null) throw new InvalidOperationException($"{resource} is not in the program");
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }

    public static Scenario Parse(string text, string name)
    {
        var result = ScenarioReader.Read(text, name);
        return result.Value ?? throw new InvalidOperationException(string.Join('\n', result.Diagnostics));
    }
}
