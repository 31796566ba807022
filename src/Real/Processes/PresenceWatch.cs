using System.Globalization;

namespace Ocf.Real;

/// <summary>
/// Polls for the presence of a control group, a listening port or a file, without contacting the service.
/// </summary>
internal sealed class PresenceWatch(Func<bool> isThere) : PassiveWatch
{
    /// <summary>The state of a listening socket, as the fourth column of <c>/proc/net/tcp</c> shows it.</summary>
    private const string Listens = "0A";

    private volatile bool _wasThere;

    /// <summary>
    /// Whether the object has been seen. Only then is its absence a failure, because a daemon may open its port after
    /// its agent has exited.
    /// </summary>
    public bool WasThere => _wasThere;

    public static PresenceWatch OfFile(string path) => new(() => Path.Exists(path));

    public static PresenceWatch OfCgroup(string name) =>
        new(() => Cgroup.Named(name) is { } group && LinesOf($"{group.Folder}/cgroup.events").Contains("populated 1"));

    public static PresenceWatch OfPort(int port)
    {
        // The second column is the local address, which ends with the port as four hexadecimal digits.
        var end = $":{port.ToString("X4", CultureInfo.InvariantCulture)}";
        return new PresenceWatch(() => HasListener("/proc/net/tcp") || HasListener("/proc/net/tcp6"));

        // The kernel lists the listeners first, so the connections of a busy server are not read.
        bool HasListener(string table) => LinesOf(table).Skip(1)
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .TakeWhile(fields => fields is [_, _, _, Listens, ..])
            .Any(fields => fields[1].EndsWith(end, StringComparison.Ordinal));
    }

    protected override void Wait()
    {
        while (!IsOver)
        {
            var check = Check();
            // A list that changes while it is read may lack an entry, so a miss is confirmed by a second check.
            if (WasThere && check == false && Check() == false) return;
            if (check == true) _wasThere = true;
            Thread.Sleep(PauseMilliseconds);
        }
    }

    private static IEnumerable<string> LinesOf(string path) => File.Exists(path) ? File.ReadLines(path) : [];

    /// <summary>
    /// Returns whether the object is present, or null if the check itself fails, for example for lack of descriptors.
    /// That does not count as a failure of the resource.
    /// </summary>
    private bool? Check()
    {
        try
        {
            return isThere();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
