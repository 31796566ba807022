using Ocf.PostgreSql;

namespace Ocf.Tests;

public sealed class ArchiveReaderTests : IDisposable
{
    private readonly TemporaryFolder _root = new();

    public ArchiveReaderTests()
    {
        Directory.CreateDirectory(_root.At("archive"));
        File.WriteAllText(_root.At("archive/00000003.history"), "third");
        File.WriteAllText(_root.At("archive/00000024.history"), "after a forced promotion");
    }

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData("cp archive/%f %p")]
    [InlineData("date; echo $$; cp archive/%f %p")]
    [InlineData("mktemp -u; cp archive/%f %p")]
    public void Timelines_are_found_across_gaps(string command) =>
        Assert.Equal([3, 0x24], ReaderFor(command).FetchHistoriesAbove(1).Keys);

    [Theory]
    [InlineData("echo Permission denied; exit 1"), InlineData("exit 2"), InlineData("kill -9 $$")]
    public void A_file_that_cannot_be_fetched_does_not_count_as_absent(string failure)
    {
        var reader = ReaderFor($"if [ %f = 00000005.history ]; then {failure}; fi; cp archive/%f %p");
        Assert.StartsWith(
            "00000005.history cannot be fetched",
            Assert.Throws<IOException>(() => reader.FetchHistoriesAbove(1)).Message);
    }

    private ArchiveReader ReaderFor(string command) => new(
        new ServerPaths("/usr/bin", _root.Path, _root.At("postgresql.conf")),
        new CopyContext([$"OCF_RESKEY_restore_command={command}"]).Options, _root.Path, _root.At("fetched"),
        TestContext.Current.CancellationToken);
}
