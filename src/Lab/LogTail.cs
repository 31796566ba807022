using System.Text;

namespace Ocf.Lab;

/// <summary>Follows a file to which other processes append lines.</summary>
internal sealed class LogTail(string path)
{
    private long _offset;

    /// <summary>Returns the complete lines that were appended since the last call.</summary>
    public string[] ReadNew()
    {
        if (new FileInfo(path) is not { Exists: true } file || file.Length == _offset) return [];
        using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        stream.Seek(_offset, SeekOrigin.Begin);
        var bytes = new byte[file.Length - _offset];
        stream.ReadExactly(bytes);
        var end = Array.LastIndexOf(bytes, (byte)'\n') + 1;
        _offset += end;
        return Encoding.UTF8.GetString(bytes, 0, end).Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
