using System.Globalization;

namespace Ocf.Real;

/// <summary>
/// Polls for the presence of a control group, a listening port or a file, without contacting the service.
/// </summary>
internal sealed class PresenceWatch(Func<bool> isPresent) : PassiveWatch
{
    /// <summary>The state of a listening socket, as the fourth column of <c>/proc/net/tcp</c> shows it.</summary>
    private const string ListenState = "0A";

    private volatile bool _hasBeenSeen;

    /// <summary>
    /// Whether the object has been seen. Only then is its absence a failure, because a daemon may open its port after
    /// its agent has exited.
    /// </summary>
    public bool HasBeenSeen => _hasBeenSeen;

    public static PresenceWatch ForFile(string path) => new(() => Path.Exists(path));

    public static PresenceWatch ForCgroup(string name) =>
        new(() => Cgroup.FromName(name) is { } group
            && ReadLinesIfExists($"{group.Folder}/cgroup.events").Contains("populated 1"));

    public static PresenceWatch ForPort(int port)
    {
        // The second column is the local address, which ends with the port as four hexadecimal digits.
        var portSuffix = $":{port.ToString("X4", CultureInfo.InvariantCulture)}";
        return new PresenceWatch(() => HasListener("/proc/net/tcp") || HasListener("/proc/net/tcp6"));

        // The kernel lists the listeners first, so the connections of a busy server are not read.
        bool HasListener(string table) => ReadLinesIfExists(table).Skip(1)
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .TakeWhile(fields => fields is [_, _, _, ListenState, ..])
            .Any(fields => fields[1].EndsWith(portSuffix, StringComparison.Ordinal));
    }

    protected override void Wait()
    {
        while (!IsOver)
        {
            var presence = CheckPresence();
            // A list that changes while it is read may lack an entry, so a miss is confirmed by a second check.
            if (HasBeenSeen && presence == false && CheckPresence() == false) return;
            if (presence == true) _hasBeenSeen = true;
            Thread.Sleep(PollMilliseconds);
        }
    }

    private static IEnumerable<string> ReadLinesIfExists(string path) => File.Exists(path) ? File.ReadLines(path) : [];

    /// <summary>
    /// Returns whether the object is present, or null if the check itself fails, for example for lack of descriptors.
    /// That does not count as a failure of the resource.
    /// </summary>
    private bool? CheckPresence()
    {
        try
        {
            return isPresent();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
