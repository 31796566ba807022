using System.Xml.Linq;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.StandIns;

/// <summary>
/// A CIB store that is backed by a file or pipe. DRBD's handler prepares its changes in such a file, and <c>ocf agent
/// test</c> uses one because it has no cluster.
/// </summary>
internal sealed class FileCib(string path, string localNode) : ICibStore
{
    /// <summary>The errno <c>EWOULDBLOCK</c>, which .NET reports when another process holds the file's lock.</summary>
    private const int WouldBlock = 11;
    private static readonly TimeSpan LockRetryDelay = TimeSpan.FromMilliseconds(10);

    // Cached, because a pipe can be read only once.
    private XElement? _cib;

    public Cluster Cluster =>
        throw new CommandFailure(ExitCode.NotConnected, "this needs a running cluster, and CIB_file is set");

    public async Task<AttributesListed> ReadAttributesAsync(string name)
    {
        var cib = await ReadAsync();
        return new AttributesListed(
            localNode, CibXml.IsTrue(cib.Get("have-quorum")), ProtocolLevel.Newest, IsCatchingUp: false,
            [.. CibStatus.ReadNodes(cib)
                .Select(node => new AttributeOwner(node.Name, node.Number, node.IsMember, node.IsRemote))],
            [.. CibAttributes.Read(cib).Where(each => each.Name.Name == name)]);
    }

    public Task SetAsync(AttributesListed listing, AttributeName name, string? value, TimeSpan delay = default) =>
        EditAsync(cib =>
        {
            if (!CibAttributes.TryWrite(cib, name, value))
                throw new CommandFailure(ExitCode.NoSuchObject, $"{path} has no '{name.Owner}'");
        });

    public Task<XElement> ReadConfigurationAsync() => ReadAsync();

    public Task<XElement> ReadAsync() => Task.FromResult(_cib ??= CibXml.Load(path));

    public Task EditConstraintsAsync(Action<XElement> edit) => EditAsync(edit);

    private async Task EditAsync(Action<XElement> edit)
    {
        using var fileLock = await LockAsync();
        _cib = CibXml.Load(path);
        var before = new XElement(_cib.GetOrAdd("configuration"));
        edit(_cib);
        // As in Pacemaker, only a change of the configuration raises the epoch.
        if (!XNode.DeepEquals(before, _cib.GetOrAdd("configuration")))
            _cib.SetAttributeValue("epoch", _cib.GetNumber("epoch") + 1L);
        var content = System.Text.Encoding.UTF8.GetBytes(CibXml.Format(_cib) + "\n");
        Real.TemporaryFile.Replace(path, stream => stream.Write(content));
    }

    private async Task<FileStream> LockAsync()
    {
        while (true)
        {
            try
            {
                return new FileStream(path + ".lock", FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
            }
            catch (IOException busy) when (busy.HResult == WouldBlock)
            {
                await Task.Delay(LockRetryDelay);
            }
        }
    }
}
