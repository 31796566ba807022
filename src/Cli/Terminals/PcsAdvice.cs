namespace Ocf.Cli;

/// <summary>Suggests the Ocf equivalent when a user types a pcs command that Ocf does not have.</summary>
internal static class PcsAdvice
{
    /// <summary>Returns the advice for a command line, or null if there is none, as for every Ocf command.</summary>
    public static string? Find(IReadOnlyList<string> args) => args.ToArray() switch
    {
        ["-f", ..] or ["cluster", "cib" or "cib-push", ..] =>
            "there is no offline CIB; leave out '-f FILE', 'cluster cib' and 'cib-push', because each command applies "
            + "at once. Create a resource with --disabled until its constraints are there",
        ["resource", .. var words] => ForResource(words) ?? ForOption(words),
        ["constraint", .. var words] => ForConstraint(words),
        ["stonith", .. var words] => ForStonith(words),
        ["property", "config" or "show", ..] or ["property"] => "type 'ocf property list'",
        ["property", "unset", ..] => "type 'ocf property set NAME=', without a value",
        ["config"] => "type 'ocf config show'",
        ["status", "resources" or "nodes" or "cluster", ..] => "type 'ocf status'",
        ["status", "corosync" or "quorum", ..] => "type 'ocf quorum'",
        ["cluster", "standby" or "unstandby", ..] => $"type 'ocf node {args[1]} NODE'",
        ["node", "standby" or "unstandby" or "maintenance" or "unmaintenance", "--all", ..] =>
            "give one command for each node, or type 'ocf property set maintenance-mode=true' or "
            + "'ocf property set stop-all-resources=true'",
        ["node", "utilization", ..] => "set the key 'utilization' of the node in the cluster file, with "
            + "'ocf config show' and 'ocf config apply'",
        _ => null,
    };

    private static string? ForResource(string[] words) => words switch
    {
        [] => "type 'ocf status' or 'ocf resource config'; 'ocf resource --help' lists the commands",
        ["defaults", ..] =>
            "type 'ocf property set resource-stickiness=N', and set other defaults with 'ocf resource meta ID'",
        ["op", "defaults", ..] =>
            "there are no defaults of operations; 'ocf resource create' takes the timeouts that the agent advises, "
            + "and 'ocf resource update ID op start timeout=N' sets another",
        ["master", ..] => "type 'ocf resource promotable ID', without an id for the clone",
        ["ungroup", ..] => "type 'ocf resource group remove GROUP'",
        ["unclone", ..] => "type 'ocf resource edit ID', and delete the key 'clone'",
        ["utilization" or "bundle", ..] =>
            $"type 'ocf resource edit ID' or 'ocf config apply', with the key '{words[0]}' of the cluster file",
        ["list" or "agents" or "providers" or "standards", ..] => "type 'ocf agent list'",
        ["failcount", ..] => "'ocf status' shows the fail counts, and 'ocf resource cleanup' clears them",
        ["group", "list", ..] => "type 'ocf resource config'",
        ["relocate", ..] => "type 'ocf resource move ID NODE', and afterwards 'ocf resource clear ID'",
        // The pattern [not '-', ..] matches a word that is not an option. Two of them mean several resources.
        ["enable" or "disable" or "delete" or "manage" or "unmanage", [not '-', ..], [not '-', ..], ..] =>
            "give one command for each resource",
        ["clear" or "cleanup" or "refresh", [not '-', ..], [not '-', ..] or "--node", ..] =>
            $"type 'ocf resource {words[0]} {words[1]}', which applies to all nodes",
        _ => null,
    };

    /// <summary>Returns the advice for the first option of a <c>resource</c> command that only pcs has.</summary>
    private static string? ForOption(string[] words) =>
        words.Skip(1).Select(word => ForSingleOption(words[0], word)).FirstOrDefault(advice => advice is not null);

    private static string? ForSingleOption(string subcommand, string word) => (subcommand, word) switch
    {
        ("move" or "ban", "--master" or "--promoted") =>
            "'ocf resource move ID NODE' moves the promoted role of a promotable clone, without that option; to keep "
            + "the role off a node, type 'ocf constraint add location promoted ID on NODE score=-INFINITY'",
        ("clear", "--master" or "--promoted") => $"leave {word} out",
        ("move" or "ban", _) when word.StartsWith("lifetime=", StringComparison.Ordinal) =>
            "give the lifetime as an option, such as '--lifetime 2h'",
        ("disable", "--simulate" or "--safe") => "type 'ocf resource disable ID --dry-run' to see what would stop",
        ("manage" or "unmanage", "--monitor") =>
            "type 'ocf resource meta ID maintenance=true', or 'maintenance=' to end that",
        _ => null,
    };

    private static string? ForConstraint(string[] words) => words switch
    {
        [] or ["--full" or "--all" or "ref", ..] or ["order" or "colocation" or "location"]
            or ["order" or "colocation" or "location", "show" or "config" or "list"]
            or ["order" or "colocation" or "location", "show" or "config" or "list", "--full" or "--all", ..] =>
            "type 'ocf constraint list'; 'ocf constraint --help' lists the commands",
        ["ticket", ..] => "type 'ocf constraint add ticket RESOURCE needs TICKET'",
        _ => null,
    };

    private static string ForStonith(string[] words) => words switch
    {
        ["create", ..] => "type 'ocf fence device add', with the same words",
        ["update" or "delete" or "remove", ..] => $"type 'ocf fence device {words[0]}', with the same words",
        ["fence", ..] => "type 'ocf fence NODE'",
        ["confirm" or "history", ..] => $"type 'ocf fence {words[0]}'",
        ["level", ..] =>
            "set the key 'fencing-topology' of the cluster file, with 'ocf config show' and 'ocf config apply'",
        _ => "type 'ocf fence device list'; 'ocf fence --help' lists the commands",
    };
}
