using System.Globalization;

namespace Ocf.Real;

/// <summary>
/// Names the file that is written beside another and then renamed to it: <c>.NAME.ocf-PID-N</c>. No operator's draft
/// has such a name, and no other writer has the same one.
/// </summary>
internal static class TemporaryFile
{
    /// <summary>Leaves room for the rest in the 255 bytes of a name.</summary>
    private const int MaxLetters = 60;

    /// <summary>In a container each process may have the same id.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(1);

    /// <summary>Also removes what killed processes have left of that file, so that nothing piles up.</summary>
    /// <param name="create">Makes the file, and throws if the name is taken.</param>
    public static T Create<T>(string path, Func<string, T> create)
    {
        var (folder, name) = (Path.GetDirectoryName(Path.GetFullPath(path)) ?? "/", Path.GetFileName(path));
        var prefix = $".{string.Concat(name.EnumerateRunes().Take(MaxLetters))}.ocf-";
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
                // Another thread was quicker.
            }
        }
    }

    /// <summary>Replaces a file at once for its readers, without a sync. It keeps its permissions.</summary>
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
                if (Path.GetFileName(file) is var name && name.StartsWith(prefix, StringComparison.Ordinal)
                    && name[prefix.Length..].Split('-') is [var process, var number]
                    && IsNumber(process) && IsNumber(number)
                    && (!Directory.Exists($"/proc/{process}")
                        || DateTime.UtcNow - File.GetLastWriteTimeUtc(file) > MaxAge))
                    File.Delete(file);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // A leftover keeps nothing from being written.
        }
    }

    private static bool IsNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out _);
}
