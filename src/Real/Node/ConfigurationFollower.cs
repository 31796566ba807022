using Ocf.Configuration;
using Ocf.Nodes;
using Ocf.Plugins;

namespace Ocf.Real;

/// <summary>
/// Has a node run the configuration that the members have agreed on: within its life, or else in the next one
/// (<see cref="LifeSettings"/>). A node that cannot run a change goes on as it is, and its log says why.
/// </summary>
/// <param name="file">The content of the cluster file with which the life begins.</param>
internal sealed class ConfigurationFollower(
    NodeProcessOptions options,
    Func<byte[], string, NodeSettings> read,
    RealNode node,
    ConfigurationFiles files,
    NodeLog log,
    byte[] file)
{
    private readonly Lock _lock = new();
    private ulong _followed;
    private ulong _refused;
    private ulong _kept = node.Configuration.Agreed.Number;
    private ClusterConfiguration _runs = node.Configuration;

    /// <summary>These users may talk to the node from now on.</summary>
    public event Action<AccessOptions>? AccessChanged;

    /// <summary>The components run by other settings.</summary>
    public event Action? TakenUp;

    /// <summary>The life is to end for one with that configuration.</summary>
    public event Action<NextConfiguration>? RestartDue;

    /// <summary>The cluster file that the node runs, and the last change that has led to it.</summary>
    public NextConfiguration Running { get; private set; } =
        new(file, node.Configuration.Agreed with { IsNew = false });

    public async Task FollowAsync(ConfigurationAgreed agreed)
    {
        var which = $"change {agreed.Number} of the configuration";
        try
        {
            var change = Read(agreed, which);
            if (Announce(change, $"{which}, by {change.By}") is not var (goesOn, endPoints)) return;

            if (!goesOn)
            {
                // All nodes start again at one moment, so the wait for removed nodes comes before that moment is set.
                await PrepareAsync(change, which).ConfigureAwait(false);
                lock (_lock)
                    if (_followed == agreed.Number)
                        node.Pump.PostCommand(new RestartAnnounced());
            }

            // A member that has not heard yet that all agree would stay behind, and would have to ask.
            await Task.Delay(node.Configuration.Timing.Token).ConfigureAwait(false);
            if (goesOn) await PrepareAsync(change, which).ConfigureAwait(false);
            lock (_lock)
            {
                if (_followed != agreed.Number) return;
                if (goesOn) TakeUp(change, endPoints);
                else RestartDue?.Invoke(new(change.Next.File, change.Cluster.Agreed) { Fallback = Running.File });
            }
        }
        catch (Exception fault) when (fault is ConfigurationFault or IOException or UnauthorizedAccessException)
        {
            log.Error("config", $"this node cannot follow {which}, and goes on with the last one: {fault.Message}");
        }
    }

    /// <summary>
    /// Keeps a change on disk. That comes before the node says a word by it: from then on the node must not go back to
    /// an earlier configuration.
    /// </summary>
    public void Keep(NextConfiguration next)
    {
        var (number, text) = next.Agreed;
        if (files.Write(number, text, next.File) is { } why)
            log.Error("config", $"{options.ConfigPath} cannot be written, so this node keeps change {number} " +
                $"with its data, and runs by that until the file is edited: {why}");
        _kept = number;
    }

    /// <summary>The life is over, and its files may be those of the next life.</summary>
    public void Stop()
    {
        lock (_lock) _followed = ulong.MaxValue;
    }

    /// <summary>Returns when all that the change removes is off or stopped, or a later change has come.</summary>
    private async Task PrepareAsync(Change change, string which)
    {
        for (var isFirst = true; ; isFirst = false)
        {
            Task<bool> prepared;
            lock (_lock)
            {
                if (_followed != change.Next.Agreed.Number) return;
                prepared = node.TryPrepareAsync(change.Cluster, _kept);
            }

            if (await prepared.ConfigureAwait(false)) return;
            var removed = string.Join(", ", node.Configuration.Names.Except(change.Cluster.Names));
            var awaited = removed == ""
                ? "the resources that it deletes have stopped here"
                : $"these nodes have left or are off: {removed}";
            if (isFirst) log.Notice("config", $"{which} waits until {awaited}");
            await Task.Delay(node.Configuration.Timing.Heartbeat).ConfigureAwait(false);
        }
    }

    /// <returns>Whether the life goes on with the change, and where; null if nothing is left to do.</returns>
    private (bool GoesOn, EndPoints? EndPoints)? Announce(Change change, string which)
    {
        lock (_lock)
        {
            // A node that was away, or is new, hears of all changes at once. Only the last one that it can run counts:
            // an earlier one may not even have this node.
            if (_followed > change.Next.Agreed.Number) return null;
            if (change.Next.File.AsSpan().SequenceEqual(Running.File))
            {
                // As a new node, which is given the file before the others agree on it.
                Keep(change.Next);
                _followed = change.Next.Agreed.Number;
                _ = node.TryPrepareAsync(_runs, _kept); // It may undo a removal that waits.
                Show(change.Next);
                log.Notice("config", $"{which}: this node runs it already");
                return null;
            }

            var kept = LifeSettings.Between(_runs, change.Cluster);
            var endPoints = Try(change, isLive: kept.Count == 0);
            _followed = change.Next.Agreed.Number;
            if (kept.Count == 0 && node.Network.PrepareFor(change.Key))
            {
                log.Notice("config", $"{which}: this node takes it up and goes on");
                return (true, endPoints);
            }

            var why = kept.Count == 0 ? "key-file" : string.Join(", ", kept);
            log.Notice("config", $"{which}: this node starts again with it, for {why}; resources go on");
            return (false, null);
        }
    }

    /// <summary>Whatever this machine may refuse is tried before the change takes the place of earlier ones.</summary>
    /// <returns>See <see cref="EndPointsOf"/>.</returns>
    private EndPoints? Try(Change change, bool isLive)
    {
        try
        {
            var endPoints = EndPointsOf(change.Cluster);
            // An earlier change that waits may need the same address, so the socket is not kept.
            if (isLive && endPoints is not null) node.Network.PrepareFor(endPoints)?.Dispose();
            return endPoints;
        }
        catch (ConfigurationFault)
        {
            Refuse(change);
            throw;
        }
    }

    private void TakeUp(Change change, EndPoints? endPoints)
    {
        // The plug-ins that run are those that the life has loaded.
        var next = change.Cluster with { Components = _runs.Components };
        NodeAddresses? addresses = null;
        try
        {
            addresses = endPoints is null ? null : node.Network.PrepareFor(endPoints);
            node.NoteMembers(next);
            Keep(change.Next);
        }
        catch
        {
            addresses?.Dispose();
            _ = node.TryPrepareAsync(_runs, _kept);
            Refuse(change);
            throw;
        }

        node.Network.Replace(change.Key);
        // Also for the same rules, because the machine may have a group now that it lacked.
        AccessChanged?.Invoke(change.Access);
        var isOther = !SettingList.AreSame(_runs, next);
        if (isOther) node.Take(next, addresses);
        _runs = next;
        Show(change.Next);
        if (isOther) TakenUp?.Invoke();
    }

    /// <summary>The administrator is told that this node has not taken it up. The next change may mend it.</summary>
    private void Refuse(Change change)
    {
        _refused = Math.Max(_refused, change.Next.Agreed.Number);
        // An earlier change that still waits shows the refusal when it is taken up. Until then it is not done.
        if (_followed <= Running.Agreed.Number || _followed == change.Next.Agreed.Number) Show(Running);
    }

    private void Show(NextConfiguration runs) =>
        Running = _refused > runs.Agreed.Number ? runs with { Agreed = new AgreedText(_refused, "") } : runs;

    /// <summary>Null if no node has another address: a name service that fails must hold up no change.</summary>
    private EndPoints? EndPointsOf(ClusterConfiguration next) =>
        next.Nodes.Select(each => (each.Name, each.Port, string.Join(' ', each.Addresses)))
            .SequenceEqual(_runs.Nodes.Select(each => (each.Name, each.Port, string.Join(' ', each.Addresses))))
            ? null
            : EndPoints.Of(next);

    private Change Read(ConfigurationAgreed agreed, string which)
    {
        var parsed = ConfigurationChange.Parse(agreed.Text)
            ?? throw new ConfigurationFault("no cluster file was written there; apply one with 'ocf config apply'");
        var said = read(parsed.File, which);
        if (said.Cluster is not { } next)
            throw new ConfigurationFault(said.Remarks.First(remark => remark.IsError).Text);
        if (next.Name != node.Configuration.Name)
            throw new ConfigurationFault($"it is that of the cluster {next.Name}");
        _ = Identity.Of(next, options.Node, which);
        var text = new AgreedText(agreed.Number, agreed.Text);
        return new Change(
            new NextConfiguration(parsed.File, text), parsed.By, next with { Agreed = text with { IsNew = true } },
            said.Access, options.LoadKey(said, next));
    }

    private sealed record Change(
        NextConfiguration Next, string By, ClusterConfiguration Cluster, AccessOptions Access, ClusterKey Key);
}
