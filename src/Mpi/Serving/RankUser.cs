using System.Runtime.InteropServices;
using Ocf.Real;

namespace Ocf.Mpi;

/// <summary>The account under which a launcher runs ranks.</summary>
internal sealed record RankUser(string Name, uint Id, uint Group, string Home)
{
    /// <summary>
    /// A command prefix that runs the rest of the command line with normal scheduling, at a low priority, and as this
    /// user, without any way to regain privileges.
    /// </summary>
    public string[] CommandPrefix =>
    [
        "chrt", "--other", "0", "nice", "-n", "10",
        "setpriv", $"--reuid={Id}", $"--regid={Group}", "--clear-groups", "--inh-caps=-all", "--no-new-privs",
    ];

    public static RankUser Find(string name)
    {
        const int userIdOffset = 16, groupIdOffset = 20, homeOffset = 32; // In struct passwd.
        var passwd = Libc.FindUser(name);
        if (passwd == 0)
            throw new CommandFailure(ExitCode.Usage, $"--user: there is no user '{name}'; create one with useradd");
        var id = unchecked((uint)Marshal.ReadInt32(passwd, userIdOffset));
        var group = unchecked((uint)Marshal.ReadInt32(passwd, groupIdOffset));
        if (id == 0 || group == 0)
            throw new CommandFailure(
                ExitCode.Usage, $"--user: '{name}' has root's user or group id; name an unprivileged user");
        return new RankUser(name, id, group, Marshal.PtrToStringUTF8(Marshal.ReadIntPtr(passwd, homeOffset)) ?? "/");
    }
}
