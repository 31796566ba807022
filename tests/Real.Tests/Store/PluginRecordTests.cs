using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>A store that a plug-in has written to needs that plug-in.</summary>
public sealed class PluginRecordTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Without_its_plugin_a_record_is_refused_with_the_remedy()
    {
        using (var disk = Open()) disk.Write(1, new Foreign());
        Assert.EndsWith(
            "it belongs to a plug-in: name that under 'components' again, or install the newer version that wrote it",
            Assert.Throws<StoreFault>(Open).Message);
    }

    private FileDisk Open() => new(_folder.At("store"), Composition.Codec, _ => { });

    private sealed record Foreign : Record
    {
        public override int Tag => ComponentKind.FirstPluginFamily * WireForm.FamilySize;

        public override void Encode(WireWriter writer)
        {
        }
    }
}
