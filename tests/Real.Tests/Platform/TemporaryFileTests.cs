using Ocf.Real;

namespace Ocf.Tests;

public sealed class TemporaryFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(true), InlineData(false)]
    public void Drafts_and_other_writers_are_spared_and_leftovers_removed(bool isDurable)
    {
        string[] spared = [$".a.ocf-{Environment.ProcessId}-0", ".a.ocf-mine", "a.new", "a.unfinished"];
        foreach (var name in spared.Append($".a.ocf-{int.MaxValue}-0").Append(".a.ocf-1-0"))
            File.WriteAllText(_folder.At(name), "draft");
        File.SetLastWriteTimeUtc(_folder.At(".a.ocf-1-0"), DateTime.UtcNow.AddDays(-1));
        if (isDurable) DurableFile.Replace(_folder.At("a"), "next"u8);
        else TemporaryFile.Replace(_folder.At("a"), stream => stream.Write("next"u8));
        Assert.Equal(spared.Append("a").Order(), Directory.GetFiles(_folder.Path).Select(Path.GetFileName).Order());
        Assert.All(spared, name => Assert.Equal("draft", File.ReadAllText(_folder.At(name))));
        Assert.Equal("next", File.ReadAllText(_folder.At("a")));
    }

    [Fact]
    public void A_file_with_the_longest_name_is_replaced() =>
        DurableFile.Replace(_folder.At(new string('x', 255)), "next"u8);
}
