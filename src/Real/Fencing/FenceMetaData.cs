using System.Collections.Concurrent;
using System.Xml;
using System.Xml.Linq;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>Asks fence agents for their meta-data, once for each version of their file.</summary>
internal sealed class FenceMetaData(ChildRunner children)
{
    private const int MaxBytes = 1 << 20;

    private static readonly TimeSpan MetaDataTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ModificationTimeTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The attributes of an <c>on</c> action, either of which declares that the agent unfences.</summary>
    private static readonly string[] UnfencingFlags = ["automatic", "on_target"];

    // Static, so that a node that restarts within this process neither waits for its agents again nor loses their
    // answers.
    private static readonly ConcurrentDictionary<string, Entry> Cache = new();

    /// <summary>The set of agent paths whose meta-data call has ever failed. The values mean nothing.</summary>
    private static readonly ConcurrentDictionary<string, bool> FailedAgents = new();

    /// <summary>The running or last read of each agent file's modification time.</summary>
    private static readonly ConcurrentDictionary<string, Task<DateTime>> ModificationTimeReads = new();

    /// <summary>Gets the abilities that an agent declares in its meta-data, from the cache if possible.</summary>
    /// <param name="agent">
    /// The call that needs the abilities. An urgent one uses the cached result, even a failed one, without checking the
    /// agent's file.
    /// </param>
    /// <param name="onCompleted">Called once: at once, or on another thread.</param>
    public void Get(ChildSpec agent, Action<FenceAbilities> onCompleted)
    {
        if (agent.IsUrgent && Cache.TryGetValue(agent.Path, out var cached)) onCompleted(cached.Abilities);
        else _ = GetCurrentAsync(agent, onCompleted);
    }

    /// <summary>Whether that agent has ever failed to give this process its meta-data.</summary>
    public static bool HasFailed(string path) => FailedAgents.ContainsKey(path);

    /// <summary>
    /// Returns the modification time of the agent's file, or null on a timeout. Its file system may hang, which must
    /// not block the node's thread, so at most one pool thread waits for each file.
    /// </summary>
    private static async Task<DateTime?> ReadModificationTimeAsync(string path)
    {
        var reading =
            ModificationTimeReads.AddOrUpdate(path, StartRead, (_, last) => last.IsCompleted ? StartRead(path) : last);
        await ((Task)reading).WaitAsync(ModificationTimeTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return reading.IsCompletedSuccessfully ? await reading.ConfigureAwait(false) : null;

        static Task<DateTime> StartRead(string file) => Task.Run(() => File.GetLastWriteTimeUtc(file));
    }

    private async Task GetCurrentAsync(ChildSpec agent, Action<FenceAbilities> onCompleted)
    {
        var modifiedAt = await ReadModificationTimeAsync(agent.Path).ConfigureAwait(false);
        // If the modification time could not be read, assume that the file is unchanged.
        if (Cache.TryGetValue(agent.Path, out var cached) && cached.HasAnswered
            && (modifiedAt is null || modifiedAt == cached.ModifiedAt))
        {
            onCompleted(cached.Abilities);
            return;
        }

        // Pass no address or plug, so that an agent that ignores the action cannot switch anything.
        var timeout = agent.Timeout < MetaDataTimeout ? agent.Timeout : MetaDataTimeout;
        children.Run(agent with { Input = "action=metadata\n", Timeout = timeout, MaxOutput = MaxBytes }, result =>
        {
            var hasAnswered = result is { End: ChildEnd.Exited, Code: 0 };
            var abilities = hasAnswered ? ParseAbilities(result.Output) : FenceAbilities.Unknown;
            if (!hasAnswered) FailedAgents[agent.Path] = true;
            Cache[agent.Path] = new Entry(modifiedAt, abilities, hasAnswered);
            onCompleted(abilities);
        });
    }

    private static FenceAbilities ParseAbilities(string text)
    {
        var settings = new XmlReaderSettings { DtdProcessing = DtdProcessing.Ignore, XmlResolver = null };
        try
        {
            using var reader = XmlReader.Create(new StringReader(text.Trim()), settings);
            return ParseAbilities(PlainText.Clean(XElement.Load(reader)));
        }
        catch (XmlException)
        {
            return FenceAbilities.Unknown;
        }
    }

    private static FenceAbilities ParseAbilities(XElement agent)
    {
        var actions = agent.Elements("actions").Elements("action").ToList();
        var parameters = agent.Elements("parameters").Elements("parameter").ToList();
        // An agent that lists neither 'off' nor 'reboot' has an incomplete list of actions. Treat it as having no list,
        // so that nobody concludes that the agent lacks other actions, such as 'status'.
        if (!actions.Exists(each => GetName(each) is "off" or "reboot")) actions.Clear();
        return new FenceAbilities(actions.ConvertAll(GetName), parameters.ConvertAll(GetName))
        {
            Unfences = actions.Exists(each => GetName(each) == "on"
                && UnfencingFlags.Any(flag => GetAttribute(each, flag) is "1" or "true")),
            // With the method 'cycle', a reboot is one command of the device instead of off and then on.
            Cycles = parameters.Exists(
                each => GetName(each) == "method" && GetAttribute(each.Element("content"), "default") == "cycle"),
            // The parameters that are aliases for the command-line option --action.
            ActionParameters =
            [
                .. from each in parameters
                   where GetAttribute(each.Element("getopt"), "mixed").Split(' ', ',', '=').Contains("--action")
                   select GetName(each),
            ],
        };
    }

    private static string GetName(XElement element) => GetAttribute(element, "name");

    private static string GetAttribute(XElement? element, string attribute) =>
        element?.Attribute(attribute)?.Value ?? "";

    /// <summary>The cached result of one meta-data call.</summary>
    /// <param name="ModifiedAt">The modification time of the agent's file then; null if it could not be read.</param>
    /// <param name="Abilities">What the agent has declared.</param>
    /// <param name="HasAnswered">False if the call failed, so that the abilities are unknown.</param>
    private sealed record Entry(DateTime? ModifiedAt, FenceAbilities Abilities, bool HasAnswered);
}
