using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Stores the boot notes, records that are valid only until the machine reboots, in a file next to the node's socket.
/// The file has the kernel's boot id, and then each record prefixed with its length. It is never synced, because a
/// power failure also ends what it describes.
/// </summary>
/// <remarks>
/// The notes contain parameters that may be secret and that agents run with, so the file is trusted only if this user
/// owns it.
/// </remarks>
internal sealed class BootNotesFile : IBootNotes, IDisposable
{
    private readonly string _path;
    private readonly string _bootId = BootId.Read();
    private readonly WireWriter _writer = new() { Level = ProtocolLevel.Newest };
    private FileStream? _file;

    public BootNotesFile(string socket, Codec codec)
    {
        _path = GetPath(socket);
        Recovered = Read(codec);
    }

    public IReadOnlyList<Record> Recovered { get; }

    /// <summary>Receives the reason when the notes cannot be written and are discarded.</summary>
    public Action<string>? Failed { get; init; }

    public static string GetPath(string socket) => socket + ".notes";

    /// <summary>Replaces the file if the note is complete (<c>IsWhole</c>), and otherwise appends the note.</summary>
    public void Write(BootNote note)
    {
        try
        {
            if (note.IsWhole)
            {
                Dispose();
                _file = TemporaryFile.Create(_path, DurableFile.OpenNew);
                _file.Write(Encode(note));
                File.Move(_file.Name, _path, overwrite: true);
            }
            else
            {
                _file?.Write(Encode(note));
            }
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // Delete the notes: they now lack a change, and at the next start would override the store's newer records.
            if (_file is not null) TryDelete(_file.Name);
            Dispose();
            Forget();
            Failed?.Invoke($"cannot write {_path} ({fault.Message}); reboot this node if you empty its data directory");
        }
    }

    /// <summary>Deletes the file of notes.</summary>
    public void Forget() => TryDelete(_path);

    public void Dispose()
    {
        _file?.Dispose();
        _file = null;
    }

    private static void TryDelete(string path) => DurableFile.Undo(() => File.Delete(path));

    private byte[] Encode(BootNote note)
    {
        using var bytes = new MemoryStream();
        using var output = new BinaryWriter(bytes);
        if (note.IsWhole) output.Write(_bootId);
        foreach (var record in note.Records)
        {
            _writer.Clear();
            Codec.Encode(record, _writer);
            output.Write(_writer.Written.Length);
            output.Write(_writer.Written);
        }

        return bytes.ToArray();
    }

    /// <summary>Reads the notes. A damaged file counts as absent, so that only the store is used.</summary>
    private List<Record> Read(Codec codec)
    {
        try
        {
            using var file = File.OpenRead(_path);
            using var input = new BinaryReader(file);
            // Ask for the owner of the open descriptor, because the path may name another file by now.
            var owner = Libc.GetOwner($"/proc/self/fd/{file.SafeFileHandle.DangerousGetHandle()}");
            if (owner?.User != Libc.EffectiveUser() || input.ReadString() != _bootId) return [];
            List<Record> records = [];
            while (file.Position < file.Length)
            {
                var length = input.ReadInt32();
                if (length < 0 || length > file.Length - file.Position) return [];
                if (codec.DecodeRecord(input.ReadBytes(length)) is not { } record) return [];
                records.Add(record);
            }

            return records;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or FormatException)
        {
            return [];
        }
    }
}
