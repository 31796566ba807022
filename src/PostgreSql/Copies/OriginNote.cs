using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Stores where a PostgreSQL copy's data came from (<see cref="CopyOrigin"/>): the agent created it, or adopted it from
/// a primary. The first election of a primary needs that fact, so it is kept in a file that survives restarts.
/// </summary>
internal sealed class OriginNote(ServerPaths paths)
{
    private CopyOrigin? _cached;

    public CopyOrigin Origin =>
        _cached ??= Enum.TryParse<CopyOrigin>(ServerFiles.Read(NoteFile), out var origin) ? origin : CopyOrigin.None;

    private string NoteFile => paths.InAgentFolder("origin");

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
