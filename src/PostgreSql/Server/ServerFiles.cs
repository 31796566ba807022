using System.Text;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// Reads and replaces the small files of a server. After a power loss each file has either its old or its new content.
/// </summary>
internal static class ServerFiles
{
    /// <summary>Returns the text of the file; empty if there is no such file.</summary>
    public static string Read(string path, Encoding? encoding = null)
    {
        try
        {
            return File.ReadAllText(path, encoding ?? Encoding.UTF8);
        }
        catch (IOException exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return "";
        }
    }

    /// <summary>
    /// Returns the text of the file; empty if it is missing or this user cannot read it. An unreadable file must not
    /// fail a stop, because a failed stop gets the node fenced.
    /// </summary>
    public static string ReadIfAccessible(string path)
    {
        try
        {
            return File.Exists(path) ? Read(path) : "";
        }
        catch (UnauthorizedAccessException)
        {
            return "";
        }
    }

    /// <summary>Durably writes the text, unless the file already has it.</summary>
    /// <returns>Whether the file was different.</returns>
    public static bool WriteIfChanged(string path, string text, Encoding? encoding = null)
    {
        var exists = File.Exists(path);
        if (exists && Read(path, encoding) == text) return false;
        // If the path is a symbolic link, keep the link and replace the file that it points to.
        var target = exists ? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName : null;
        DurableFile.Replace(target ?? path, (encoding ?? Encoding.UTF8).GetBytes(text));
        return true;
    }

    /// <summary>
    /// Applies a change to the text of an operator's file. Latin-1 maps each byte to one character, so the bytes that
    /// are not changed survive whatever the file's real encoding is.
    /// </summary>
    /// <returns>Whether the file was changed.</returns>
    public static bool Edit(string path, Func<string, string> change) =>
        WriteIfChanged(path, change(Read(path, Encoding.Latin1)), Encoding.Latin1);

    /// <summary>Creates the data directory, the agent's folder, and any further folders.</summary>
    /// <param name="user">The system user of the server, for the advice in the error message.</param>
    public static void CreateFolders(ServerPaths paths, string user, params string[] extraFolders)
    {
        foreach (var folder in (string[])[paths.Data, paths.AgentFolder, .. extraFolders])
        {
            try
            {
                DurableFile.CreateDirectory(folder);
            }
            catch (UnauthorizedAccessException)
            {
                throw new AgentException(
                    AgentError.InvalidHere, $"the agent needs a folder: run 'install -d -m 700 -o {user} {folder}'");
            }
        }
    }

    public static string[] ListEntries(string folder) =>
        Directory.Exists(folder) ? Directory.GetFileSystemEntries(folder) : [];

    /// <summary>Deletes a file or a whole folder, without following links.</summary>
    public static void Remove(string path)
    {
        if (Directory.Exists(path)) Directory.Delete(path, recursive: true);
        else File.Delete(path);
    }
}
