using System.Globalization;
using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>
/// Identifies the person behind a client for the audit trail. The client's user id is not enough, because that person
/// has usually become root by <c>sudo</c> or <c>su</c>.
/// </summary>
/// <param name="Login">The kernel's login user, which those commands do not change; empty for a service.</param>
/// <param name="Sudo">The client's <c>SUDO_USER</c>, which the client can forge; empty if it has none.</param>
internal sealed record LoginUser(string Login = "", string Sudo = "")
{
    private const string SudoVariable = "SUDO_USER=";
    private const int MaxNameLength = 32;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>The text that follows the user and process in the audit trail, such as <c>login=carol</c>.</summary>
    public string AuditSuffix
    {
        get
        {
            var loginField = Login == "" ? "" : $" login={Login}";
            var sudoField = Sudo == "" || Sudo == Login ? "" : $" sudo={Sudo}";
            return loginField + sudoField;
        }
    }

    /// <summary>Identifies the person at the other end. Both names are empty if the lookup fails or is late.</summary>
    /// <param name="isTrusted">
    /// Only an administrator's environment is read: another user could blame someone else, or make the read hang.
    /// </param>
    public static async Task<LoginUser> IdentifyAsync(Socket peer, bool isTrusted)
    {
        var lookup = Task.Run(() => ReadFromProcess(PeerAccess.GetProcess(peer).Id, isTrusted));
        await ((Task)lookup).WaitAsync(Timeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return lookup.IsCompletedSuccessfully ? await lookup.ConfigureAwait(false) : new();
    }

    /// <summary>
    /// Appends the person to the author of a revision, as in <c>root@alice(carol)</c>, unless that person is the
    /// author's own user.
    /// </summary>
    public string AppendToAuthor(string author)
    {
        var authorUser = author.Split('@')[0];
        var person = new[] { Login, Sudo }.FirstOrDefault(each => each != "" && each != authorUser);
        return person is null ? author : $"{author}({person})";
    }

    /// <summary>
    /// Joins <paramref name="caller"/>, which is the client's user followed by its process id, with
    /// <see cref="AuditSuffix"/>. If that is too long for the author field of a log entry, the process id is dropped
    /// first, because the person is more informative. What is still too long is cut off.
    /// </summary>
    public string FormatAuthor(string caller)
    {
        var fits = caller.Length + AuditSuffix.Length <= PeerAccess.MaxCallerLength;
        var text = (fits ? caller : caller.Split(' ')[0]) + AuditSuffix;
        return text.Length <= PeerAccess.MaxCallerLength ? text : $"{text[..(PeerAccess.MaxCallerLength - 3)]}...";
    }

    private static LoginUser ReadFromProcess(int process, bool isTrusted)
    {
        // /proc/self links to this process's id as /proc sees it. If that differs, /proc belongs to another PID
        // namespace, where the client's id names a different process.
        if (new FileInfo("/proc/self").LinkTarget != $"{Environment.ProcessId}") return new();
        // The login id of a process that belongs to no login session is uint.MaxValue.
        var hasLogin = uint.TryParse(ReadProcFile(process, "loginuid"), CultureInfo.InvariantCulture, out var user)
            && user != uint.MaxValue;
        var login = hasLogin ? Accounts.GetUserName(user) : "";
        var environment = isTrusted ? ReadProcFile(process, "environ") : "";
        var sudoEntry = environment.Split('\0')
            .FirstOrDefault(each => each.StartsWith(SudoVariable, StringComparison.Ordinal), SudoVariable);
        return new(Sanitize(login), Sanitize(sudoEntry[SudoVariable.Length..]));
    }

    /// <summary>
    /// Shortens a name, and replaces each character that could break a <c>key=value</c> field of the audit trail. Only
    /// printable ASCII remains, without the space, '!', '"' and '='.
    /// </summary>
    private static string Sanitize(string name) =>
        string.Concat(name.Take(MaxNameLength).Select(each => each is > '"' and <= '~' and not '=' ? each : '_'));

    private static string ReadProcFile(int process, string file)
    {
        try
        {
            return File.ReadAllText($"/proc/{process}/{file}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }
}
