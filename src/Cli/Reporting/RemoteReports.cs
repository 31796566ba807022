using Ocf.Configuration;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// Runs <c>ocf report</c> on other nodes by SSH, as <c>crm_report</c> does. The cluster's own network is not used,
/// because the node whose log is needed is often the one that has no daemon or no membership.
/// </summary>
/// <param name="login">
/// The login command, such as <c>ssh</c>, which runs its last argument in a shell on another node. In it,
/// <c>{address}</c> and <c>{node}</c> stand for the address and the name of that node.
/// </param>
/// <param name="options">The options to pass to <c>ocf report</c> on each node.</param>
internal sealed class RemoteReports(string login, IReadOnlyList<string> options) : IDisposable
{
    public const string DefaultLogin = "ssh -o BatchMode=yes -o ConnectTimeout=10 {address}";

    private const int MaxEncodedBytes = 24 << 20;
    private const int MaxWarnings = 10;

    // The script uses only flags that every release has. The archive is the last line of output, because the shell's
    // profile may print something too.
    private const string Script = """PATH=$PATH:/usr/local/bin; d=$(mktemp -d) && trap "rm -rf $d" EXIT HUP PIPE &&"""
        + """ ocf report "$d/report" "$@" && base64 -w 0 "$d/report" """;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private readonly ChildRunner _children = new();

    public void Dispose() => _children.Dispose();

    /// <summary>
    /// Fetches the report of one node. On success, <paramref name="warn"/> receives the last lines of the error output.
    /// </summary>
    /// <exception cref="IOException">The report could not be fetched.</exception>
    public async Task<List<ReportFile>> FetchAsync(NodeConfiguration node, Action<string> warn, CancellationToken stop)
    {
        string[] remoteCommand = ["sh", "-c", Script, "sh", .. options];
        var loginWords = login.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(word => word.Replace("{address}", node.Address).Replace("{node}", node.Name));
        // The remote shell parses the command again, so every word is put in single quotes.
        var quotedCommand = string.Join(' ', remoteCommand.Select(word => $"'{word.Replace("'", @"'\''")}'"));
        var launch = Launch.ForCommand([.. loginWords, quotedCommand]);
        var spec = new ChildSpec(launch.Path, launch.Arguments, launch.Environment, Input: "", Timeout, IsUrgent: false)
        {
            MaxOutput = MaxEncodedBytes,
        };
        // A child process starts in the root directory, but the login command may name its key by a relative path.
        spec = Prologue.Prepend(spec, "cd \"$1\"; shift", Environment.CurrentDirectory);
        var result = await _children.RunAsync(spec).WaitAsync(stop);
        if (result.End == ChildEnd.TimedOut) throw new IOException($"no answer in {Timeout.TotalMinutes} minutes");
        if (result is not { End: ChildEnd.Exited, Code: 0 })
            throw new IOException(result.LastErrorLine == "" ? $"{launch.Name} has failed" : result.LastErrorLine);
        foreach (var line in result.Error.Split('\n', StringSplitOptions.RemoveEmptyEntries).TakeLast(MaxWarnings))
            warn(line);
        return Unpack(result.Output);
    }

    private static List<ReportFile> Unpack(string output)
    {
        var encoded = output[(output.LastIndexOf('\n') + 1)..];
        if (encoded.Length >= MaxEncodedBytes) throw new IOException("its archive is too large; shorten --since");
        try
        {
            return ReportArchive.Read(new MemoryStream(Convert.FromBase64String(encoded)));
        }
        catch (Exception fault) when (fault is FormatException or InvalidDataException or EndOfStreamException)
        {
            throw new IOException($"its answer is unusable: {fault.Message}", fault);
        }
    }
}
