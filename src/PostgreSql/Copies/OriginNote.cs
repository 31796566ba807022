using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Remembers the <see cref="CopyOrigin"/> of the data across restarts, until the first election is over.
/// </summary>
internal sealed class OriginNote(ServerPaths paths)
{
    private CopyOrigin? _cached;

    public CopyOrigin Origin =>
        _cached ??= Enum.TryParse<CopyOrigin>(ServerFiles.Read(NoteFile), out var origin) ? origin : CopyOrigin.None;

    private string NoteFile => paths.InHome("origin");

    public void Write(CopyOrigin origin)
    {
        ServerFiles.WriteIfChanged(NoteFile, $"{origin}");
        _cached = origin;
    }

    public void Remove()
    {
        if (Origin != CopyOrigin.None) DurableFile.Delete(NoteFile);
        _cached = CopyOrigin.None;
    }
}
