using Ocf.Hosting;
using Ocf.Plugins;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Tests;

public sealed class BootNotesFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string Socket => _folder.At("n1.sock");

    private string Notes => BootNotesFile.GetPath(Socket);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void The_notes_since_the_last_whole_one_come_back_in_order()
    {
        Write(Note("a", isWhole: true), Note("b", isWhole: true), Note("c", isWhole: false));
        Assert.Equal(["b", "c"], Read());
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, new FileInfo(Notes).UnixFileMode);
    }

    [Fact]
    public void The_notes_of_another_boot_do_not_count()
    {
        Write(Note("a", isWhole: true));
        var bytes = File.ReadAllBytes(Notes);
        bytes[1] = (byte)'x';
        File.WriteAllBytes(Notes, bytes);
        Assert.Empty(Read());
    }

    [Fact]
    public void Notes_whose_end_is_torn_do_not_count()
    {
        Write(Note("a", isWhole: true), Note("b", isWhole: false));
        File.WriteAllBytes(Notes, File.ReadAllBytes(Notes)[..^1]);
        Assert.Empty(Read());
    }

    [Fact]
    public void A_failed_write_is_reported_once_and_leaves_no_file()
    {
        Directory.CreateDirectory(Notes);
        var faults = Write(Note("a", isWhole: true), Note("b", isWhole: false));
        Assert.StartsWith($"cannot write {Notes}", Assert.Single(faults), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(_folder.Path));
    }

    private static BootNote Note(string text, bool isWhole) => new([new DefinitionBootRecord(text)], isWhole);

    private List<string> Write(params BootNote[] notes)
    {
        List<string> faults = [];
        using var file = new BootNotesFile(Socket, Composition.Codec) { Failed = faults.Add };
        foreach (var note in notes) file.Write(note);
        return faults;
    }

    private string[] Read()
    {
        using var file = new BootNotesFile(Socket, Composition.Codec);
        return [.. file.Recovered.Cast<DefinitionBootRecord>().Select(each => each.Boot)];
    }
}
