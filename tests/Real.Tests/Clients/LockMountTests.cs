using System.Diagnostics;

namespace Ocf.Tests;

/// <summary>
/// System calls on two mounts, <c>a</c> and <c>b</c>. To the kernel these are unrelated file systems, as those of
/// two nodes are, so only the cluster can make their locks exclude each other.
/// </summary>
[Needs(Need.Namespaces, Need.Fuse, Need.Python)]
public sealed class LockMountTests : IDisposable
{
    private const string Prelude = """
        import os, random, select, signal, struct, threading, time
        from errno import *
        from fcntl import *
        def error(call, *arguments):
            try: call(*arguments)
            except OSError as fault: return fault.errno
        def make(path, flags=os.O_RDWR): return os.open(path, flags | os.O_CREAT)
        def lock(file, call, kind, start, length):
            return struct.unpack('hhqqq', fcntl(file, call, struct.pack('hhqqq', kind, 0, start, length, 0)))
        def later(call):
            thread = threading.Thread(target=call, daemon=True); thread.start(); return thread
        def crash(): print('crash', flush=True); input()
        def poll(file, milliseconds=60000):
            poller = select.poll(); poller.register(file, select.POLLIN)
            return sum(events for _, events in poller.poll(milliseconds))

        """;

    private readonly LocalNode _local = new LocalNode().Start();
    private readonly TemporaryFolder _folder = new();

    public void Dispose()
    {
        _local.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public Task Flock_and_fcntl_behave_as_on_a_local_file() => RunAsync("""
        # The kernel is the model: the same calls on a local file have the same results.
        random.seed(1)
        pairs = [(make(path), make('local')) for path in ('a/f', 'b/f', 'b/f')]
        for step in range(600):
            pair, start, length = random.choice(pairs), random.randrange(12), random.randrange(6)
            kind, whole = random.choice([(F_RDLCK, LOCK_SH), (F_WRLCK, LOCK_EX), (F_UNLCK, LOCK_UN)])
            ours, kernels = [(
                kind == F_UNLCK or lock(file, F_OFD_GETLK, kind, start, length)[0] == F_UNLCK,
                error(lock, file, F_OFD_SETLK, kind, start, length),
                error(flock, file, whole | LOCK_NB)) for file in pair]
            assert ours == kernels, (step, ours, kernels)
        for file, _ in pairs[1:]: os.close(file)
        lock(pairs[0][0], F_OFD_SETLKW, F_WRLCK, 0, 0); flock(pairs[0][0], LOCK_EX)

        # To close any descriptor ends the locks of a process.
        a, b = make('a/g'), make('b/g')
        lock(a, F_SETLK, F_WRLCK, 5, 10)
        assert lock(b, F_GETLK, F_RDLCK, 0, 0)[:4] == (F_WRLCK, 0, 5, 10)
        os.close(make('a/g'))
        lock(b, F_SETLK, F_WRLCK, 5, 1)

        # A process that waits can be killed, and its locks go with it.
        child = os.fork()
        if child == 0: lock(a, F_SETLK, F_WRLCK, 0, 1); lock(a, F_SETLKW, F_WRLCK, 5, 1); os._exit(1)
        assert poll(b) == select.POLLIN
        os.kill(child, signal.SIGKILL); os.waitpid(child, 0)
        lock(b, F_SETLK, F_WRLCK, 0, 1)

        # One of two owners that wait for each other is refused.
        lock(a, F_SETLK, F_WRLCK, 1, 1)
        results = []
        def cross(file, at): results.append(error(lock, file, F_SETLKW, F_WRLCK, at, 1)); os.close(file)
        other = later(lambda: cross(a, 0)); cross(b, 1); other.join()
        assert results == [EDEADLK, None], results
        """, "--timeout", "25");

    [Fact]
    public Task Without_the_node_a_call_that_does_not_wait_fails() => RunAsync("""
        held, other = make('a/f'), make('a/g')
        flock(held, LOCK_EX)
        crash()
        assert poll(held) == select.POLLERR
        assert error(flock, other, LOCK_EX | LOCK_NB) == ENOLCK
        """, "--timeout", "1");

    [Fact]
    public Task To_open_a_file_takes_its_lock_as_in_dlmfs() => RunAsync("""
        os.mkdir('a/space'); os.mkdir('b/space')
        assert error(os.mkdir, 'a/space/below') == EPERM
        assert (error(make, 'a/space/$own'), error(make, 'a/space/' + 'x' * 65)) == (EINVAL, ENAMETOOLONG)
        writer = make('a/space/f')
        assert error(make, 'b/space/f', os.O_RDONLY | os.O_NONBLOCK) == ETXTBSY
        elsewhere = make('b/f')
        assert error(os.write, writer, b'x' * 65) == ENOSPC
        os.write(writer, b'first'); os.write(writer, b'\0\xff')
        assert poll(writer, 0) == 0
        reader = later(lambda: os.close(make('b/space/f', os.O_RDONLY)))
        assert poll(writer) == select.POLLIN
        os.close(writer); reader.join()
        with open('a/space/f', 'rb') as one, open('b/space/f', 'rb') as other:
            assert one.read() == other.read() == b'first\0\xff'
        assert (sorted(os.listdir('b')), error(os.rmdir, 'b/space')) == (['f', 'space'], ENOTEMPTY)
        os.unlink('b/space/f'); os.rmdir('b/space')

        crash()
        assert poll(elsewhere) == select.POLLERR
        assert error(os.read, elsewhere, 1) == error(os.close, elsewhere) == EIO
        """, "--dlmfs", "--timeout", "25");

    /// <param name="script">
    /// Python. Its <c>crash()</c> returns when the node is gone. The node closes its connections one after the other,
    /// so a call before that could still be served.
    /// </param>
    private async Task RunAsync(string script, params string[] options)
    {
        string[] command = ["lock", "mount", "--socket", _local.Socket, .. options];
        OcfProgram Mount(string name) => new([.. command, Directory.CreateDirectory(_folder.At(name)).FullName]);
        using OcfProgram a = Mount("a"), b = Mount("b");
        try
        {
            while (a.Error == "" || b.Error == "") await Task.Delay(20);
            Assert.All([a, b], mount => Assert.StartsWith("serving", mount.Error));
            await (await new Client.Cluster(_local.Socket).Locks.AcquireAsync("ready")).DisposeAsync();
            using var python = Process.Start(new ProcessStartInfo("python3", ["-c", Prelude + script])
            {
                WorkingDirectory = _folder.Path, RedirectStandardOutput = true, RedirectStandardError = true,
                RedirectStandardInput = true,
            })!;
            using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
            if (await python.StandardOutput.ReadLineAsync(timeout.Token) is not null)
            {
                _local.Crash();
                await python.StandardInput.WriteLineAsync();
            }

            await python.WaitForExitAsync(timeout.Token);
            Assert.True(python.ExitCode == 0, $"{await python.StandardError.ReadToEndAsync()}\n{a}\n{b}");
        }
        finally
        {
            a.Interrupt();
            b.Interrupt();
            await Task.WhenAll(a.EndAsync(90), b.EndAsync(90));
        }

        Assert.Empty(Directory.GetFileSystemEntries(_folder.At("a")));
    }
}
