using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>Does for a configuration change what needs this machine, off the node's thread.</summary>
/// <param name="start">The cluster file with which the incarnation began, and what it says.</param>
internal sealed class ClusterFilePort(
    NodeProcessOptions options,
    Func<byte[], string, NodeSettings> read,
    RealNode node,
    ConfigurationFiles files,
    NodeLog log,
    (byte[] File, NodeSettings Settings) start) : IClusterFile
{
    private readonly TaskFactory _inTurn = new(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);

    // The node that commits a file applies it next.
    private Parsed? _lastParsed;
    private (ClusterKey Key, EndPoints? EndPoints)? _prepared;
    private ulong _lastRead;
    private ulong _failed;
    private bool _isStopped;

    /// <summary>The node runs another revision, by which these users may talk to it.</summary>
    public event Action<AccessOptions>? Installed;

    /// <summary>The incarnation is to end for one with that configuration.</summary>
    public event Action<NextConfiguration>? RestartDue;

    /// <summary>The cluster file that the node runs, and its revision.</summary>
    public NextConfiguration Running { get; private set; } =
        new(start.File, node.Configuration.Agreed with { IsNew = false });

    /// <summary>Released command lines recognise a failure by the new number beside the old file.</summary>
    public NextConfiguration Shown =>
        _failed > Running.Agreed.Number ? Running with { Agreed = new AgreedText(_failed, "") } : Running;

    public void Ask(int component, ConfigurationCall call) => _ = Task.Run(async () =>
    {
        Reply? reply;
        try
        {
            reply = call switch
            {
                ReadStartFile => Pack(
                    call.Id, start.File, start.Settings, $"{Environment.UserName}@{Environment.MachineName}"),
                ParseFile parse => Parse(parse),
                ParseRevision parse => Parse(parse),
                InspectChange inspect => await InspectAsync(inspect).ConfigureAwait(false),
                _ => await _inTurn.StartNew(() => _isStopped ? null : Change(call)).ConfigureAwait(false),
            };
        }
        catch (Exception fault)
        {
            // A revision reaches all nodes at once, so not even a bug here may end the node.
            var isExpected = fault is ConfigurationFault or IOException or UnauthorizedAccessException;
            reply = Failure(call, isExpected ? fault.Message : $"a bug of ours: {fault}");
        }

        if (reply is not null) node.Pump.PostReply(component, reply);
    });

    /// <summary>Makes a revision durable. From then on the node never goes back to an earlier one.</summary>
    public void Keep(NextConfiguration next)
    {
        var (number, text) = next.Agreed;
        if (files.Write(number, text, next.File) is { } why)
            log.Error("config", $"{options.ConfigPath} cannot be written, so this node keeps change {number} " +
                $"with its data, and runs by that until the file is edited: {why}");
    }

    /// <summary>Lets a write end, and begins no other: the files may soon be those of the next incarnation.</summary>
    public Task StopAsync() => _inTurn.StartNew(() => _isStopped = true);

    private static FileParsed ReplyOf(long id, ConfigurationChange change, string text, NodeSettings settings) =>
        settings.Cluster is { } cluster
            ? new(id, new Parsed(change.File, text, cluster, settings)
            {
                By = change.By,
                KeyFiles = [.. new[] { settings.KeyFile, settings.FormerKeyFile }.Except([""])],
            }, [])
            : new(id, null, [.. settings.Remarks.Where(remark => remark.IsError).Select(remark => remark.Text)]);

    private static FileParsed Pack(long id, byte[] file, NodeSettings settings, string by)
    {
        // The text is cut into parts by characters, and their limit is in bytes.
        var ascii = string.Concat(by.Select(letter => letter is > ' ' and <= '~' ? letter : '_'));
        var change = new ConfigurationChange(DateTimeOffset.UtcNow, ascii == "" ? "unknown" : ascii, file);
        return ReplyOf(id, change, change.ToString(), settings);
    }

    private FileParsed Parse(ParseFile call)
    {
        var file = call.Content.Bytes.ToArray();
        var reply = Pack(call.Id, file, read(file, "the new configuration"), call.By);
        _lastParsed = reply.File as Parsed;
        return reply;
    }

    private FileParsed Parse(ParseRevision call)
    {
        var (number, text) = call.Revision;
        _lastRead = Math.Max(_lastRead, number);
        if (_lastParsed is { } known && known.Text == text) return new FileParsed(call.Id, known, []);
        var change = ConfigurationChange.Parse(text)
            ?? throw new ConfigurationFault("no cluster file was written there; apply one with 'ocf config apply'");
        return ReplyOf(call.Id, change, text, read(change.File, $"change {number}"));
    }

    private async Task<ChangeInspected> InspectAsync(InspectChange call)
    {
        var inspected = await node.Parameters.InspectAsync(call).ConfigureAwait(false);
        return call.Key is { } key
            ? inspected with { WithoutKey = await node.Network.FindWithoutKeyAsync(key > 0).ConfigureAwait(false) }
            : inspected;
    }

    private Reply? Change(ConfigurationCall call)
    {
        switch (call)
        {
            case PrepareRevision { File: Parsed file } prepare:
                var (key, endPoints) = (options.LoadKey(file.Settings, file.Cluster), EndPointsOf(file.Cluster));
                // The revision may wait for long, and another one may need the address, so the socket is not kept.
                if (prepare.IsLive && endPoints is not null) node.Network.PrepareFor(endPoints)?.Dispose();
                _prepared = (key, endPoints);
                return new RevisionPrepared(call.Id, KeepsKey: prepare.IsLive && node.Network.PrepareFor(key));
            case InstallRevision { File: Parsed file, IsLive: true } install:
                Install(file, install.Next);
                return new RevisionInstalled(call.Id);
            case InstallRevision { File: Parsed file } restart:
                RestartDue?.Invoke(new NextConfiguration(file.Bytes, restart.Next.Agreed) { Fallback = Running.File });
                return null;
            default:
                throw new InvariantViolation($"the cluster file takes no {call.GetType().Name}");
        }
    }

    private void Install(Parsed file, ClusterConfiguration next)
    {
        Invariant.That(_prepared is not null);
        var (key, endPoints) = _prepared.Value;
        var kept = new NextConfiguration(file.Bytes, next.Agreed with { IsNew = false });
        var addresses = endPoints is null ? null : node.Network.PrepareFor(endPoints);
        try
        {
            node.NoteMembers(next);
            Keep(kept);
        }
        catch
        {
            addresses?.Dispose();
            throw;
        }

        node.Network.Replace(key);
        node.Take(next, addresses);
        Running = kept;
        Installed?.Invoke(file.Settings.Access);
    }

    private Reply Failure(ConfigurationCall call, string why)
    {
        if (call is PrepareRevision or InstallRevision) _failed = _lastRead;
        return call switch
        {
            InspectChange => new ChangeInspected(call.Id, [why], NodeSet.Empty),
            PrepareRevision => new RevisionPrepared(call.Id, why),
            InstallRevision => new RevisionInstalled(call.Id, why),
            _ => new FileParsed(call.Id, null, [why]),
        };
    }

    /// <summary>Null if no node has another address: a name service that fails must hold up no change.</summary>
    private EndPoints? EndPointsOf(ClusterConfiguration next)
    {
        return PlacesOf(next).SequenceEqual(PlacesOf(node.Configuration)) ? null : EndPoints.Of(next);

        static IEnumerable<(string, int, string)> PlacesOf(ClusterConfiguration cluster) =>
            cluster.Nodes.Select(each => (each.Name, each.Port, string.Join(' ', each.Addresses)));
    }

    private sealed record Parsed(byte[] Bytes, string Text, ClusterConfiguration Cluster, NodeSettings Settings)
        : ParsedFile(new Payload(Bytes), Text, Cluster);
}
