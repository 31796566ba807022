using System.Formats.Tar;
using System.IO.Compression;
using System.Text;

namespace Ocf.Cli;

/// <summary>A file of a report. Its name is a path below the folder of the archive.</summary>
internal readonly record struct ReportFile(string Name, string Text);

/// <summary>Reads and writes a report as a compressed tar archive with a single top-level folder.</summary>
internal static class ReportArchive
{
    public const int MaxBytes = 64 << 20;

    public static void Write(Stream stream, string folder, IEnumerable<ReportFile> files)
    {
        using var packed = new GZipStream(stream, CompressionLevel.Optimal, leaveOpen: true);
        using var archive = new TarWriter(packed);
        foreach (var (name, text) in files)
            archive.WriteEntry(new PaxTarEntry(TarEntryType.RegularFile, $"{folder}/{name}")
            {
                DataStream = new MemoryStream(Encoding.UTF8.GetBytes(text)),
            });
    }

    /// <exception cref="InvalidDataException">
    /// The stream is not a report, or exceeds <see cref="MaxBytes"/>.
    /// </exception>
    public static List<ReportFile> Read(Stream stream)
    {
        const int headerBytes = 512;
        using var archive = new TarReader(new GZipStream(stream, CompressionMode.Decompress));
        var files = new List<ReportFile>();
        var total = 0L;
        while (archive.GetNextEntry() is { } entry)
        {
            total += headerBytes + entry.Length;
            if (total > MaxBytes)
                throw new InvalidDataException($"its archive has more than {MaxBytes >> 20} MiB");
            // Drop the top-level folder. The rest of the path must not be empty, and must not escape that folder.
            var path = entry.Name.Split('/')[1..];
            if (path.Length == 0 || path.Any(each => each is "" or ".."))
                throw new InvalidDataException("its archive has a file outside its folder");
            using var text = new StreamReader(entry.DataStream ?? Stream.Null);
            files.Add(new ReportFile(string.Join('/', path), text.ReadToEnd()));
        }

        return files;
    }
}
