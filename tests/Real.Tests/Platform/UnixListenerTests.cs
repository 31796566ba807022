using System.Collections.Concurrent;
using System.Net.Sockets;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class UnixListenerTests : IDisposable
{
    private const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly TemporaryFolder _folder = new();
    private readonly ConcurrentQueue<string> _warnings = new();

    private string Socket => _folder.At("run/s");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("file")]
    [InlineData("folder")]
    [InlineData("replaced")]
    public async Task A_removed_socket_returns_with_its_mode(string how)
    {
        using var listener = Listen();
        var accepting = listener.AcceptAsync(CancellationToken.None);
        File.WriteAllText(_folder.At("other"), "");
        if (how == "file") File.Delete(Socket);
        else if (how == "folder") Directory.Move(_folder.At("run"), _folder.At("gone"));
        else File.Move(_folder.At("other"), Socket, overwrite: true);
        await UntilWarnedAsync("is made again");
        using var client = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await client.ConnectAsync(new UnixDomainSocketEndPoint(Socket));
        using var accepted = await accepting.WaitAsync(Polling.Limit);
        Assert.Equal(Mode, File.GetUnixFileMode(Socket));
    }

    [Fact]
    public async Task The_socket_of_another_process_is_left_alone()
    {
        using var first = Listen();
        using var second = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        second.Bind(new UnixDomainSocketEndPoint(_folder.At("other")));
        second.Listen();
        File.Move(_folder.At("other"), Socket, overwrite: true);
        await UntilWarnedAsync("another process listens there");
        first.Dispose();
        Assert.True(File.Exists(Socket));
    }

    private UnixListener Listen() => new(Socket, Mode, createsFolder: true) { Warn = _warnings.Enqueue };

    private Task UntilWarnedAsync(string words) =>
        Polling.UntilAsync(() => _warnings.Any(each => each.Contains(words)), words);
}
