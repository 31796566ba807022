namespace Ocf.Scenarios;

/// <summary>The files that the build puts into the program.</summary>
internal static class EmbeddedFile
{
    public static string Schema => Text("ocf-scenario-1.schema.json");

    private static string Text(string name)
    {
        using var stream = typeof(EmbeddedFile).Assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"{name} is not part of the program");
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }

    /// <param name="read">Takes the text and the name. An error in such a file is a bug of ours.</param>
    public static T Read<T>(string name, Func<string, string, ReadResult<T>> read)
        where T : class
    {
        var result = read(Text(name), name);
        return result.Value ?? throw new InvalidOperationException(string.Join("; ", result.Diagnostics));
    }
}
