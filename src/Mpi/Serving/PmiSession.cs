using System.Net.Sockets;
using System.Text;

namespace Ocf.Mpi;

/// <summary>
/// Serves version 1 of PMI, MPI's process management interface, to one rank. Each command is a line of
/// <c>name=value</c> words, and is answered before the next is read.
/// </summary>
/// <remarks>
/// A rank is one process of an MPI job. The ranks publish values with "put" in a key-value space ("kvs") that is named
/// after the job, meet at a barrier, and then read each other's values with "get".
/// </remarks>
internal sealed class PmiSession(RankProcess rank, MpiJob job, JobChannel channel, PmiExchange exchange)
{
    private const int MaxLine = 2048;
    private const int MaxKey = 64;
    private const int MaxValue = 1024;
    private const int MaxPuts = 1024;
    private const string Unsupported = "rc=-1 msg=not_supported_by_ocf";

    private readonly byte[] _buffer = new byte[MaxLine];

    // The number of bytes at the start of the buffer that have been received, but not yet returned as a line.
    private int _bufferedBytes;
    private int _putCount;

    public async Task ServeAsync(CancellationToken cancellation)
    {
        try
        {
            while (await ReadLineAsync(cancellation) is { } line)
                if (await HandleCommandAsync(line, cancellation) is { } answer)
                    await rank.Pmi.SendAsync(Encoding.Latin1.GetBytes($"cmd={answer}\n"), cancellation);
        }
        catch (SocketException)
        {
            // The rank has ended, and its exit status says why.
        }
        catch (InvalidDataException fault)
        {
            await FailAsync(ExitCode.Unavailable, fault.Message, cancellation);
        }
    }

    /// <summary>Returns the value of the word <c>name=value</c> in a line, or null if there is none.</summary>
    private static string? GetField(string line, string name)
    {
        var prefix = $"{name}=";
        var match = line.Split(' ').FirstOrDefault(word => word.StartsWith(prefix, StringComparison.Ordinal));
        return match?[prefix.Length..];
    }

    /// <summary>Handles one PMI command. Returns the answer, or null if none is to be sent.</summary>
    private async Task<string?> HandleCommandAsync(string line, CancellationToken cancellation)
    {
        // A command of several lines, such as spawn, begins with "mcmd" instead of "cmd".
        switch (GetField(line, "cmd") ?? GetField(line, "mcmd"))
        {
            case "init":
                await channel.SendAsync(new(JobMessageKind.Initialized, rank.Rank), cancellation);
                var result = GetField(line, "pmi_version") == "1" ? "rc=0" : Unsupported;
                return $"response_to_init pmi_version=1 pmi_subversion=1 {result}";
            case "get_maxes":
                return $"maxes kvsname_max=256 keylen_max={MaxKey} vallen_max={MaxValue}";
            case "get_appnum":
                return "appnum appnum=0";
            case "get_my_kvsname":
                return $"my_kvsname kvsname={job.Id}";
            case "get_universe_size":
                return "universe_size size=-1"; // Not set, as under mpiexec.
            case "put":
                return $"put_result {await PutAsync(line, cancellation)}";
            case "get":
                return GetField(line, "kvsname") == job.Id && exchange.Get(GetField(line, "key") ?? "") is { } value
                    ? $"get_result rc=0 msg=success value={value}"
                    : "get_result rc=-1 msg=key_not_found value=unknown";
            case "barrier_in":
                // Stop waiting if the rank exits first. It then needs no answer.
                var firstCompleted = await Task.WhenAny(exchange.EnterBarrierAsync(cancellation), rank.Exit);
                await firstCompleted; // Rethrows its exception, if any.
                return rank.Exit.IsCompleted ? null : "barrier_out";
            case "finalize":
                await channel.SendAsync(new(JobMessageKind.Finalized, rank.Rank), cancellation);
                return "finalize_ack";
            case "abort":
                var code = int.TryParse(GetField(line, "exitcode"), out var parsedCode) ? parsedCode : 1;
                // An exit status has only eight bits.
                await FailAsync(code & 0xff, $"aborted with code {code}", cancellation);
                return null;
            case "spawn":
                // A spawn is answered only once, after its last block.
                var isLastBlock = await SkipSpawnAsync(cancellation);
                return isLastBlock ? $"spawn_result {Unsupported}" : null;
            case ("publish_name" or "unpublish_name" or "lookup_name") and var command:
                return $"{command.Replace("_name", "_result")} {Unsupported}";
            default:
                var printableLine = string.Concat(line.Take(60).Select(each => char.IsControl(each) ? '?' : each));
                throw new InvalidDataException($"sent '{printableLine}', which is no command of PMI 1.1");
        }
    }

    private async Task<string> PutAsync(string line, CancellationToken cancellation)
    {
        if (GetField(line, "kvsname") != job.Id) return "rc=-1 msg=unknown_kvsname";
        if (GetField(line, "key") is not { Length: > 0 and <= MaxKey } key) return "rc=-1 msg=invalid_key";
        if (GetField(line, "value") is not { Length: <= MaxValue } value) return "rc=-1 msg=invalid_value";
        if (_putCount == MaxPuts) return $"rc=-1 msg=more_than_{MaxPuts}_puts";
        _putCount++;
        await exchange.PutAsync(key, value, cancellation);
        return "rc=0 msg=success";
    }

    /// <summary>
    /// Skips one block of a spawn command, which has a block of lines for each program. Returns true if it was the last
    /// block.
    /// </summary>
    private async Task<bool> SkipSpawnAsync(CancellationToken cancellation)
    {
        string? total = null, sent = null;
        while (await ReadLineAsync(cancellation) is { } line and not "endcmd")
        {
            total ??= GetField(line, "totspawns");
            sent ??= GetField(line, "spawnssofar");
        }

        return sent == total;
    }

    private Task FailAsync(int code, string reason, CancellationToken cancellation) =>
        channel.SendAsync(new(JobMessageKind.Failed, rank.Rank, code, Encoding.UTF8.GetBytes(reason)), cancellation);

    /// <summary>Reads the rank's next line. Returns null once the rank has closed the socket.</summary>
    private async Task<string?> ReadLineAsync(CancellationToken cancellation)
    {
        var length = FindNewline();
        while (length < 0)
        {
            if (_bufferedBytes == MaxLine) throw new InvalidDataException($"sent a PMI line of over {MaxLine} bytes");
            var count = await rank.Pmi.ReceiveAsync(_buffer.AsMemory(_bufferedBytes), cancellation);
            if (count == 0) return null;
            _bufferedBytes += count;
            length = FindNewline();
        }

        var line = Encoding.Latin1.GetString(_buffer, 0, length);
        _bufferedBytes -= length + 1;
        _buffer.AsSpan(length + 1, _bufferedBytes).CopyTo(_buffer);
        return line;
    }

    private int FindNewline() => _buffer.AsSpan(.._bufferedBytes).IndexOf((byte)'\n');
}
