namespace Ocf.Scenarios;

/// <summary>Reads the files that the build embeds in the assembly as manifest resources.</summary>
internal static class EmbeddedFile
{
    public static string Schema => ReadText("ocf-scenario-1.schema.json");

    private static string ReadText(string name)
    {
        using var stream = typeof(EmbeddedFile).Assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"{name} is not part of the program");
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }

    /// <summary>Parses an embedded file. An error in such a file is a bug in Ocf, and throws.</summary>
    /// <param name="read">The parser, which receives the text and the file's name.</param>
    public static T Read<T>(string name, Func<string, string, ReadResult<T>> read)
        where T : class
    {
        var result = read(ReadText(name), name);
        return result.Value ?? throw new InvalidOperationException(string.Join("; ", result.Diagnostics));
    }
}
