using System.Security.Cryptography;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>What the data directory holds while no server runs, and which copy that is.</summary>
internal sealed class DataFolder(ServerPaths paths)
{
    public const string IdName = "ocf.id";

    /// <summary>Each table, role and database that a user creates has this OID or a higher one.</summary>
    private const int FirstUserOid = 16384;

    private (DateTime Written, Dictionary<string, string> Fields) _control = (default, []);

    public ulong SegmentSize => NumberOf("Bytes per WAL segment");

    /// <summary>
    /// A restored backup has the same file and older data, and must not pass for the copy that has acknowledged a
    /// write. So the file's birth is part of the id.
    /// </summary>
    public ulong Id => TimelineHistory.Hex(ServerFiles.Read(IdFile).Trim()) ^ Libc.BirthOf(IdFile);

    /// <summary>
    /// As Debian's package leaves one on each node. Only after a clean stop is the control file current.
    /// </summary>
    public bool IsPristine => paths.HasData && !File.Exists(IdFile) && Control["Database cluster state"] == "shut down"
        && NumberOf("Latest checkpoint's NextOID") < FirstUserOid && HasOnlyTemplates;

    /// <summary>What is created in single-user mode gets a low OID, and shows only by its files.</summary>
    private bool HasOnlyTemplates => Numbered(paths.InData("base")) is [var first, _, _] databases
        && databases.All(each => Numbered(each).Length == Numbered(first).Length);

    private string IdFile => paths.InData(IdName);

    private Dictionary<string, string> Control
    {
        get
        {
            var written = File.GetLastWriteTimeUtc(paths.InData("global/pg_control"));
            if (written != _control.Written) _control = (written, new ServerPrograms(paths).ReadControlFile());
            return _control.Fields;
        }
    }

    public LocalCopy Observe()
    {
        if (RebuildMark.Read(paths) is { } mark)
            return new LocalCopy([], mark.Stage == RebuildStage.Creating ? CopyData.None : CopyData.Partial);
        if (!paths.HasData || IsPristine) return LocalCopy.Empty;
        if (!File.Exists(IdFile)) RenewId();
        return LocalCopy.Empty with
        {
            Data = CopyData.Whole, System = NumberOf("Database system identifier"), Id = Id,
            NewestTimeline = new WalFolder(paths.Wal).NewestTimeline,
            Position = new WalPosition(
                (int)NumberOf("Latest checkpoint's TimeLineID"),
                TimelineHistory.LsnOf(Control["Latest checkpoint location"])),
        };
    }

    public void RenewId() => ServerFiles.Keep(IdFile, RandomNumberGenerator.GetHexString(16) + "\n");

    private static string[] Numbered(string folder) =>
        Array.FindAll(ServerFiles.EntriesOf(folder), each => Path.GetFileName(each).All(char.IsAsciiDigit));

    private ulong NumberOf(string label) => ulong.TryParse(Control.GetValueOrDefault(label), out var number)
        ? number
        : throw new IOException($"pg_controldata shows no '{label}' for {paths.Data}");
}
