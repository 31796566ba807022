namespace Ocf.TestbedCli;

/// <summary>Writes one value as one client, and completes when the value is durable on a majority.</summary>
internal delegate Task StoreWriter(string key, string value, CancellationToken stop);

/// <summary>A replicated store that <c>ocf real writes</c> measures. It runs as three local processes.</summary>
internal abstract class MeasuredStore(string name) : IDisposable
{
    public const int Members = 3;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-writes-");
    private readonly List<ServerProcess> _servers = [];

    public string Name => name;

    public TimeSpan ProcessorTime => new(_servers.Sum(server => server.ProcessorTime.Ticks));

    public string LogTail => string.Join('\n', _servers.Select(server => server.LogTail));

    /// <summary>Connects the client with the given number to the member with that number modulo three.</summary>
    public abstract StoreWriter Connect(int number);

    public virtual void Dispose()
    {
        foreach (var server in _servers) server.Dispose();
        _folder.Delete(recursive: true);
    }

    /// <summary>Returns a member's own loopback address. Numbers beyond the last member wrap around.</summary>
    protected static string AddressOf(int member) => $"127.63.1.{member % Members + 1}";

    protected string PathOf(string file) => Path.Combine(_folder.FullName, file);

    protected void StartServer(params string[] command)
    {
        _servers.Add(new ServerProcess(PathOf($"{_servers.Count}.log"), command));
        _servers[^1].Start();
    }
}
