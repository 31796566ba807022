using System.Globalization;

namespace Ocf.Real;

/// <summary>
/// Creates the temporary file, <c>.NAME.ocf-PID-N</c>, that is written next to a target and then renamed to it. The
/// name collides neither with an operator's drafts nor with another writer.
/// </summary>
internal static class TemporaryFile
{
    /// <summary>
    /// How many characters of the target's name are used, so that the whole name stays within 255 bytes.
    /// </summary>
    private const int MaxNameCharacters = 60;

    /// <summary>
    /// The age at which a leftover is removed even if its process id is in use. In a container every run may have the
    /// same id.
    /// </summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(1);

    /// <summary>
    /// Creates a temporary file for a path, and removes those that killed processes have left for it.
    /// </summary>
    /// <param name="create">Makes the file, and throws if the name is taken.</param>
    public static T Create<T>(string path, Func<string, T> create)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(path)) ?? "/";
        var name = Path.GetFileName(path);
        var prefix = $".{string.Concat(name.EnumerateRunes().Take(MaxNameCharacters))}.ocf-";
        RemoveLeftovers(folder, prefix);
        for (var number = 0; ; number++)
        {
            var temporary = Path.Combine(folder, $"{prefix}{Environment.ProcessId}-{number}");
            if (Path.Exists(temporary)) continue;
            try
            {
                return create(temporary);
            }
            catch (IOException fault) when (fault.HResult == Libc.Exists)
            {
                // Another thread has just created a file with this name, so try the next number.
            }
        }
    }

    /// <summary>
    /// Replaces a file atomically for its readers, without syncing it. The file keeps its permissions.
    /// </summary>
    public static void Replace(string path, Action<Stream> write)
    {
        using var stream = Create(path, name => new FileStream(name, FileMode.CreateNew, FileAccess.Write));
        try
        {
            if (!OperatingSystem.IsWindows() && File.Exists(path))
                File.SetUnixFileMode(stream.Name, File.GetUnixFileMode(path));
            write(stream);
            stream.Close();
            File.Move(stream.Name, path, overwrite: true);
        }
        catch
        {
            File.Delete(stream.Name);
            throw;
        }
    }

    private static void RemoveLeftovers(string folder, string prefix)
    {
        try
        {
            foreach (var file in Directory.EnumerateFiles(folder, ".*.ocf-*"))
                if (IsLeftover(file, prefix)) File.Delete(file);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // A leftover file does not prevent the write.
        }
    }

    /// <summary>Whether a file is named <c>PREFIXpid-n</c>, and its process is gone or it is too old.</summary>
    private static bool IsLeftover(string file, string prefix)
    {
        var name = Path.GetFileName(file);
        if (!name.StartsWith(prefix, StringComparison.Ordinal)) return false;
        if (name[prefix.Length..].Split('-') is not [var process, var number]) return false;
        if (!IsNumber(process) || !IsNumber(number)) return false;
        return !Directory.Exists($"/proc/{process}") || DateTime.UtcNow - File.GetLastWriteTimeUtc(file) > MaxAge;
    }

    private static bool IsNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out _);
}
