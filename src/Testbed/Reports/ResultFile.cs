using System.IO.Compression;

namespace Ocf.TestbedCli;

/// <summary>One of the files that a scenario leaves in its results.</summary>
/// <param name="Name">The file name within the scenario's folder.</param>
internal sealed record ResultFile(string Name, Action<ScenarioResults, Stream> Write)
{
    /// <summary>
    /// Tests whether the results have nothing for this file, so that it is skipped. Null if the file is always written.
    /// </summary>
    public Predicate<ScenarioResults>? IsEmpty { get; init; }

    /// <summary>The size in bytes above which the file is compressed to <c>NAME.gz</c>.</summary>
    public long CompressAbove { get; init; } = long.MaxValue;

    /// <summary>Whether the file can only be written if a font is installed.</summary>
    public bool NeedsFonts { get; init; }

    public void WriteTo(string folder, ScenarioResults results)
    {
        if (IsEmpty?.Invoke(results) == true) return;
        var path = Path.Combine(folder, Name);
        using (var stream = File.Create(path)) Write(results, stream);
        if (new FileInfo(path).Length <= CompressAbove) return;
        using (var from = File.OpenRead(path))
        using (var to = new GZipStream(File.Create($"{path}.gz"), CompressionLevel.Fastest))
            from.CopyTo(to);
        File.Delete(path);
    }
}
