using Ocf.Tests;

namespace Ocf.Generator.Tests;

/// <summary>What other programs and people read of the protocol says what the declarations say.</summary>
public sealed class ProtocolPagesTests
{
    [Fact]
    public void The_interface_file_is_what_the_declarations_say() =>
        GeneratedFile.AssertCurrent(ProtoFile.Text(), SourceFiles.Path("docs/ocf.proto"));

    [Fact]
    public void The_page_is_what_the_declarations_say() =>
        GeneratedFile.AssertCurrent(ProtocolPage.Text(), SourceFiles.Path("docs/reference/protocol.md"));
}
