using System.Text;

namespace Ocf.Real;

/// <summary>
/// An append-only text file of the requests that a <see cref="StorageGuard"/> has accepted. The data and its generation
/// (fencing token) share one line, so a crash cannot keep a write and lose its token.
/// </summary>
internal sealed class GuardedLog(string path) : IDisposable
{
    public const int MaxLineBytes = 64 << 10;

    private readonly FileStream _file = new(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read, 0);
    private StorageGuard _guard = StorageGuard.Unowned;
    private bool _isBroken;

    /// <summary>Locks the file, and replays its requests to restore the state of the guard.</summary>
    /// <exception cref="IOException">Another process serves the file, or it has other content.</exception>
    public async Task RecoverAsync()
    {
        // A length of 0 locks the whole file.
        if (OperatingSystem.IsLinux()) _file.Lock(0, 0);
        var lines = new LineReader(_file, MaxLineBytes);
        var validLength = 0L;
        byte[] lastLine = [];
        while (await lines.ReadAsync(default).ConfigureAwait(false) is { } line)
        {
            if (_guard.CheckRequest(Encoding.UTF8.GetString(line), out _guard) is { } refusal)
                throw new IOException($"{path} is damaged or no storage, at byte {validLength}: {refusal}");
            lastLine = [.. line, (byte)'\n'];
            validLength += lastLine.Length;
        }

        if (validLength == 0 && _file.Length > 0) throw new IOException($"{path} has other data; name a new file");
        // A line that a crash has torn was never acknowledged.
        _file.SetLength(validLength);
        // Write the last line again: it may be in the page cache only, if its sync failed or never ran.
        _file.Position = validLength - lastLine.Length;
        DurableFile.Write(_file, lastLine);
        DurableFile.SyncEntry(path);
    }

    /// <summary>Handles one request, and appends it to the file if the guard accepts it.</summary>
    /// <returns><c>ok</c> and the state, once the request is durable; or <c>refused:</c> and the reason.</returns>
    /// <exception cref="IOException">It is not known whether the request was carried out.</exception>
    public string HandleRequest(byte[] line)
    {
        lock (_file)
        {
            if (_isBroken) return "refused: a write to the disk has failed; start the storage again";
            var request = Encoding.UTF8.GetString(line);
            if (request == "query") return $"ok {_guard}";
            if (_guard.CheckRequest(request, out var next) is { } refusal) return $"refused: {refusal}";
            // The flag stays set if the write throws, so that all later requests are refused.
            _isBroken = true;
            DurableFile.Write(_file, [.. line, (byte)'\n']);
            _guard = next;
            _isBroken = false;
            return $"ok {_guard}";
        }
    }

    public void Dispose() => _file.Dispose();
}
