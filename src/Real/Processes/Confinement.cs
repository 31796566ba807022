using Ocf.Resources;

namespace Ocf.Real;

/// <summary>Gives a child its control group, limits and user, none of which <c>posix_spawn</c> can do.</summary>
internal static class Confinement
{
    // The script receives the control group's folder, the options for prlimit, and the user. Each may be empty.
    // 1. 'try' runs a command and keeps its output in $ocf_said. If the command fails, the script prints that output
    //    and exits.
    // 2. The shell moves itself into the control group and sets its own limits. The program inherits both.
    // 3. Without a user, the shell executes the program directly.
    // 4. Otherwise it looks up the user's group and home folder, and executes the program through setpriv. It first
    //    tries setpriv with the command 'true', so that a failure of setpriv is not mistaken for the program's.
    private const string Script = """
        ocf_group=$1 ocf_limits=$2 ocf_user=$3; shift 3
        try() { ocf_said=$("$@" 2>&1) || { echo "$0: $ocf_said" >&2; exit 1; }; }
        [ -z "$ocf_group" ] || echo $$ > "$ocf_group/cgroup.procs" || exit 1
        [ -z "$ocf_limits" ] || try prlimit --pid $$ $ocf_limits
        [ -n "$ocf_user" ] || exec "$@"
        try id -g -- "$ocf_user"
        ocf_gid=$ocf_said
        try setpriv --reuid "$ocf_user" --regid "$ocf_gid" --init-groups true
        HOME=$(getent passwd -- "$ocf_user" | cut -d : -f 6)
        exec setpriv --reuid "$ocf_user" --regid "$ocf_gid" --init-groups /bin/sh -c 'exec "$@"' "$0" "$@"
        """;

    /// <summary>Returns the specification with a shell prologue that applies the group, limits and user.</summary>
    /// <param name="group">Null to stay in the control group of the node.</param>
    public static ChildSpec Apply(ChildSpec spec, ProcessOptions options, Cgroup? group)
    {
        if (group is null && options is { User: "", Limits: [] }) return spec;
        var limits = string.Join(' ', options.Limits.Select(each => $"--{each.Key}={each.Value}"));
        return Prologue.Prepend(spec, Script, group?.Folder ?? "", limits, options.User);
    }
}
