namespace Ocf.Real;

/// <summary>
/// Wraps the agent of <c>dlm_controld</c>, the daemon of the kernel's lock manager, in a shell prologue: lines that run
/// before the agent. The prologue makes the daemon use Ocf's replacements for Corosync's libraries (paper 4.8.2). The
/// daemon inherits the agent's PATH, and so finds Ocf's <see cref="Helper"/> in place of Pacemaker's.
/// </summary>
internal static class DlmLaunch
{
    /// <summary>The program that the daemon runs to have a node fenced.</summary>
    public const string Helper = "dlm_stonith";

    /// <summary>With this argument the helper checks whether the daemon may start.</summary>
    public const string CheckArgument = "--check";

    // Fails if a dlm_controld already runs on Corosync's own libraries. Debian starts such a daemon at boot, and the
    // agent would adopt it.
    private const string RejectCorosyncDaemonScript = """
        for pid in $(pidof dlm_controld); do
            grep -s /libcpg "/proc/$pid/maps" | grep -qv /ocf/corosync/ || continue
            echo "${OCF_EXIT_REASON_PREFIX}dlm_controld runs on Corosync; run: systemctl disable --now dlm corosync" >&2
            exit 1
        done
        """;

    // Prepares the start of the daemon:
    // 1. Finds Ocf's libraries, looking first in the folder $1. The empty last candidate means that none was found, and
    //    the script then exits with 5 ("not installed").
    // 2. Asks the helper whether the daemon may start.
    // 3. Sets OCF_DLM_PEERS, without which Ocf's libraries refuse to serve the daemon. They later update its value.
    // 4. Appends the daemon's options. The last options win, also over a dlm.conf that is reloaded later. "-f 1" turns
    //    on fencing. "-s 0" turns off the daemon's startup fencing: Ocf does that itself, and the daemon would fence
    //    each member that is in standby.
    private const string PrepareEnvironmentScript = $$"""
        for libraries in "$1" /usr/local/lib /usr/lib /usr/lib64 ''; do
            [ ! -e "$libraries/ocf/corosync/libcpg.so.4" ] || break
        done
        shift
        if [ -z "$libraries" ]; then
            echo "${OCF_EXIT_REASON_PREFIX}dlm_controld needs Ocf's C libraries; install libocf1" >&2
            exit 5
        fi
        {{Helper}} {{CheckArgument}} || exit
        export LD_LIBRARY_PATH="$libraries/ocf/corosync" OCF_DLM_PEERS=none
        export OCF_RESKEY_args="$OCF_RESKEY_args -f 1 -s 0 --enable_quorum_lockspace 1 --repeat_failed_fencing 1"
        """;

    private static string OwnLibraries => Path.GetFullPath("../../lib", AppContext.BaseDirectory);

    public static ChildSpec AddPrologue(ChildSpec spec, string action) => action switch
    {
        "start" => Prologue.Prepend(spec, $"{RejectCorosyncDaemonScript}\n{PrepareEnvironmentScript}", OwnLibraries),
        "monitor" => Prologue.Prepend(spec, RejectCorosyncDaemonScript),
        _ => spec,
    };
}
