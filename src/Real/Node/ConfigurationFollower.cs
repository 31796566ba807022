using System.Text;
using Ocf.Configuration;
using Ocf.Nodes;

namespace Ocf.Real;

/// <summary>
/// Ends the life of a node for one with the configuration that the members have agreed on. Only a change of the keys is
/// taken up within a life. A node that cannot run a change goes on as it is: the others keep it out, and its log says
/// why.
/// </summary>
/// <param name="commands">Tell clients which change the node runs.</param>
/// <param name="end">Ends the life, if it has not ended.</param>
internal sealed class ConfigurationFollower(
    NodeProcessOptions options,
    Func<byte[], string, NodeSettings> read,
    RealNode node,
    ConfigurationFiles files,
    NodeLog log,
    ControlCommands commands,
    Action<NextConfiguration> end)
{
    private readonly Lock _lock = new();
    private ulong _followed;

    public async Task FollowAsync(ConfigurationAgreed change)
    {
        var which = $"change {change.Number} of the configuration";
        try
        {
            var (parsed, key) = Read(change, which);
            var next = new NextConfiguration(parsed.File, new AgreedText(change.Number, change.Text));

            // A node that was away, or is new, hears of all changes at once. Only the last one that it can run counts:
            // an earlier one may not even have this node.
            lock (_lock) _followed = Math.Max(_followed, change.Number);
            var file = commands.Running.File;
            if (parsed.File.AsSpan().SequenceEqual(file))
            {
                // As a new node, which is given the file before the others agree on it. They would have to fence it if
                // it started again just when it is a member.
                lock (_lock)
                    if (_followed == change.Number)
                        Keep(next);
                log.Notice("config", $"{which}, by {parsed.By}: this node runs it already");
                return;
            }

            var goesOn = WithoutKeys(file).SequenceEqual(WithoutKeys(parsed.File)) && node.Network.PrepareFor(key);
            var what = goesOn ? "takes the keys and goes on" : "starts again with it; resources go on";
            log.Notice("config", $"{which}, by {parsed.By}: this node {what}");

            // A member that has not heard yet that all agree would stay behind, and would have to ask.
            await Task.Delay(node.Configuration.Timing.Token).ConfigureAwait(false);
            lock (_lock)
            {
                if (_followed != change.Number) return;
                if (goesOn) TakeKeys(next, key);
                else end(next);
            }
        }
        catch (ConfigurationFault fault)
        {
            log.Error("config", $"this node cannot follow {which}, and goes on with the last one: {fault.Message}");
        }
    }

    /// <summary>
    /// Keeps the change that the node runs. A new life does so before it says a word: by then the node must not go back
    /// to an earlier configuration.
    /// </summary>
    public void Keep(NextConfiguration next)
    {
        var (number, text) = next.Agreed;
        if (files.Write(number, text, next.File) is { } why)
            log.Error("config", $"{options.ConfigPath} cannot be written, so this node keeps change {number} " +
                $"with its data, and runs by that until the file is edited: {why}");
        commands.Running = next;
    }

    /// <summary>The life is over, and its files may be those of the next life.</summary>
    public void Stop()
    {
        lock (_lock) _followed = ulong.MaxValue;
    }

    private static IEnumerable<string> WithoutKeys(byte[] file) => Encoding.UTF8.GetString(file).Split('\n').Where(
        line => !line.StartsWith("key-file:", StringComparison.Ordinal)
            && !line.StartsWith("former-key-file:", StringComparison.Ordinal));

    private void TakeKeys(NextConfiguration next, ClusterKey key)
    {
        node.Network.Replace(key);
        Keep(next);
    }

    private (ConfigurationChange, ClusterKey) Read(ConfigurationAgreed change, string which)
    {
        var parsed = ConfigurationChange.Parse(change.Text)
            ?? throw new ConfigurationFault("no cluster file was written there; apply one with 'ocf config apply'");
        var settings = read(parsed.File, which);
        if (settings.Cluster is not { } next)
            throw new ConfigurationFault(settings.Remarks.First(remark => remark.IsError).Text);
        if (next.Name != node.Configuration.Name)
            throw new ConfigurationFault($"it is that of the cluster {next.Name}");
        _ = Identity.Of(next, options.Node, which);
        return (parsed, options.LoadKey(settings, next));
    }
}
