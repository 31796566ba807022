namespace Ocf.Scenarios;

/// <summary>
/// The common steps of reading any file: decodes the bytes, parses the YAML, calls the given reader, and collects all
/// diagnostics.
/// </summary>
internal static class FileReader
{
    public static ReadResult<T> Read<T>(ReadOnlySpan<byte> bytes, string fileName, Func<YamlNode, ValueReader, T?> read)
        where T : class
    {
        if (bytes.Length > SourceText.MaxBytes)
            return CreateErrorResult<T>(fileName, Codes.TooLarge, "the file is larger than 4 MiB");
        var text = SourceText.TryDecode(bytes, out var badByte);
        return text is null
            ? CreateErrorResult<T>(fileName, Codes.NotText, $"the file is not UTF-8 text: see byte {badByte}")
            : Read(text, fileName, read);
    }

    public static ReadResult<T> Read<T>(string text, string fileName, Func<YamlNode, ValueReader, T?> read)
        where T : class
    {
        var source = new SourceText(fileName, text);
        var diagnostics = new Diagnostics(source);
        var root = YamlTree.Read(source, diagnostics);
        var value = root is null ? null : read(root, new ValueReader(source, diagnostics));
        return new ReadResult<T>(diagnostics.HasErrors ? null : value, diagnostics.Report());
    }

    private static ReadResult<T> CreateErrorResult<T>(string fileName, string code, string message)
        where T : class => new(
            null,
            [new Diagnostic(fileName, Line: 1, Column: 1, Length: 1, Severity.Error, code, message, SourceLine: "")]);
}
