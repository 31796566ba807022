using System.IO.Enumeration;
using static Ocf.Pacemaker.ImportImpact;

namespace Ocf.Pacemaker;

/// <summary>
/// Classifies the settings that no translation has consumed: each is either listed as harmless, or reported with a
/// reason. A setting is identified by its name and its context. The context is <c>&lt;element&gt;</c> for an attribute
/// or child of a CIB element, and <c>{section}</c> for a key in corosync.conf or SBD's file. For an <c>nvpair</c> it is
/// a word that says what the pair configures: <c>property</c>, <c>node</c>, <c>op</c>, <c>device</c>, <c>group</c> or
/// <c>meta</c>.
/// </summary>
internal static class Leftovers
{
    /// <summary>
    /// The only settings that an import drops without a remark. Each column is a list of patterns, separated by
    /// blanks, in which '*' matches any text. A setting's pattern is <c>NAME</c> or <c>NAME=VALUE</c>.
    /// </summary>
    private static readonly (string Contexts, string Settings)[] HarmlessSettings =
    [
        // Labels, and what Pacemaker records for itself. Ocf probes the state anew.
        ("<*>", "id description"),
        ("<cib>", "*epoch num_updates validate-with crm_feature_set cib-last-written update-* ccm_transition "
            + "generated num_peers cib_feature_revision ignore_dtd origin debug_source"),
        ("property", "dc-version cluster-infrastructure last-lrm-refresh have-watchdog pe-*-series-max"),
        ("<op> op", "record-pending start-delay=0 start-delay=0s"),
        ("{totem}", "version config_version cluster_uuid clear_node_high_bit"),
        ("{interface}", "ringnumber linknumber"),
        // What Ocf always does.
        ("property", "concurrent-fencing=true enable-startup-probes=true stop-orphan-*=true stop-removed-*=true "
            + "remove-after-stop=false enable-acl=false is-managed-default=true node-pending-timeout=0"),
        ("node", "standby=false maintenance=false"),
        ("meta", "requires=fencing requires=unfencing allow-unhealthy-nodes=false globally-unique=false"),
        ("group", "ordered=true collocated=true"),
        ("device", "pcmk_action_limit=-1 is-managed=true maintenance=false"),
        ("<resource_set>", "require-all=true"),
        ("{totem}", "transport=knet transport=udpu secauth crypto_* rrp_mode=none"),
        ("{sbd}", "SBD_PACEMAKER=true SBD_STARTMODE=always SBD_DELAY_START=false SBD_WATCHDOG=true SBD_OPTS=-W "
            + "SBD_TIMEOUT_ACTION=*reboot* SBD_SYNC_RESOURCE_STARTUP SBD_MOVE_TO_ROOT_CGROUP"),
    ];

    /// <summary>
    /// The impact and the reason to report for settings that Ocf lacks. The first two columns are pattern lists, as in
    /// <see cref="HarmlessSettings"/>. The first row that matches is used.
    /// </summary>
    private static readonly (string Contexts, string Settings, ImportImpact Impact, string Why)[] UnsupportedSettings =
    [
        ("<configuration> property", "acls enable-acl", Operation, "grant rights to groups of users with 'access'"),
        ("property", "cluster-recheck-interval", Cosmetic, "rules and failures expire on time here"),
        ("property", "cluster-delay election-timeout *-integration-timeout *-finalization-timeout", Cosmetic,
            "it tunes Pacemaker's own protocol"),
        ("property", "expected-quorum-votes", Quorum, "Ocf expects the votes of the nodes in the file"),
        ("property", "concurrent-fencing", Fencing, "Ocf fences several nodes at once"),
        ("property device", "*-max-attempts pcmk_*_retries", Operation, "Ocf retries for as long as it is needed"),
        ("property", "stonith* fenc* node-pending-timeout", Fencing, "Ocf has none like it"),
        ("property", "node-health-*", Cosmetic, "this node-health-strategy does not use it"),
        ("property", "enable-startup-probes stop-* is-managed-default default-*", Placement, "Ocf has none like it"),
        ("property", "*", Operation, "Ocf has no such property; if an agent keeps its state there, that starts empty"),
        ("node", "standby maintenance", Placement, "a cluster file has no such state; set it with 'ocf node'"),
        ("node", "master-*", Operation, "the agent has to set its promotion score again"),
        ("meta", "requires", Fencing, "every resource waits for quorum and fencing here"),
        ("meta", "remote-*", Placement, "Ocf has no guest nodes"),
        ("group", "ordered collocated", Placement, "the members of a group start in order on one node"),
        ("meta", "interleave ordered notify clone-* master-* promot*", Cosmetic,
            "it does not apply to this kind of resource"),
        ("meta", "description", Cosmetic, "it is a comment"),
        ("meta", "container-attribute-target", Cosmetic, "Ocf runs no agent inside a container"),
        ("device", "pcmk_*_timeout power_timeout", Operation, "one 'timeout' limits all actions of a device"),
        ("device", "pcmk_action_limit", Operation, "Ocf does not limit the parallel actions of a device"),
        ("device", "pcmk_list_*", Cosmetic, "Ocf uses 'targets' instead of the action list"),
        ("device", "provides", Fencing, "if a fenced node keeps its power, write 'cuts: storage' or 'cuts: network'"),
        ("device", "resource-stickiness migration-threshold failure-timeout requires", Cosmetic,
            "a fence device is not placed on a node here"),
        ("<rsc_location>", "rsc-pattern", Placement, "it matches no resource"),
        ("<*>", "*role=Stopped", Placement, "a constraint cannot be about a stopped resource here"),
        ("<resource_set>", "action role sequential ordering", Cosmetic, "it does not apply to this kind of constraint"),
        ("{logg*}", "*", Cosmetic, "a node logs to its standard error"),
        ("{node}", "ring*", Quorum, "each of up to four networks needs an address on every node, also on a remote one"),
        ("{totem} {interface}", "rrp_mode link_mode knet_link_priority", Operation, "Ocf uses all networks at once"),
        ("{totem} {interface}", "transport ip_version bindnetaddr broadcast mcast* ttl knet_transport", Cosmetic,
            "Ocf sends UDP to the address and port of each node"),
        ("{totem} {interface}", "token_retransmit* token_warning hold send_join merge downcheck *_const window_size "
            + "max_* knet_* netmtu threads vsftype", Cosmetic, "it tunes Corosync's own protocol"),
        ("{totem}", "key keyfile", Setup, "make a new key with 'ocf node keygen'"),
        ("{system} {qb} {service} {amf} {aisexec} {uidgid}", "*", Cosmetic, "it configures Corosync's process"),
        ("{sbd}", "SBD_WATCHDOG_TIMEOUT", Operation, "a watchdog fires after a quarter of its device's 'timeout'"),
        ("{sbd}", "SBD_DEVICE SBD_WATCHDOG_DEV", Fencing, "no fence device of the CIB uses it"),
        ("{totem} {node}", "token token_coefficient consensus join quorum_votes", Quorum, "it is no number"),
        ("{sbd}", "SBD_DELAY_START", Operation, "a node that was reset starts without a delay"),
        ("{resources}", "*", Fencing, "only fence_watchdog and fence_poison_pill use a watchdog"),
    ];

    /// <summary>
    /// Returns the impact of dropping a setting and the reason for it, or null if the setting is harmless.
    /// </summary>
    /// <param name="defaultImpact">The impact of an unknown setting in that place.</param>
    public static (ImportImpact Impact, string Why)? Classify(
        string context, string name, string value, ImportImpact defaultImpact)
    {
        // The third form lets a pattern such as NAME=true match every spelling of a Boolean.
        string[] settingForms = [name, $"{name}={value}", $"{name}={CibValue.ParseBoolean(value)}"];
        if (HarmlessSettings.Any(row => MatchesRow(row.Contexts, row.Settings))) return null;
        return UnsupportedSettings.Where(row => MatchesRow(row.Contexts, row.Settings))
            .Select(row => (row.Impact, row.Why))
            .FirstOrDefault((defaultImpact, "Ocf has none like it"));

        // The rows for meta attributes also apply to those of a group.
        bool MatchesRow(string contexts, string settings) =>
            (Matches(contexts, context) || (context == "group" && Matches(contexts, "meta")))
            && settingForms.Any(form => Matches(settings, form));
    }

    /// <summary>Whether the text matches one of the space-separated wildcard patterns.</summary>
    public static bool Matches(string patterns, string text) =>
        patterns.Split(' ').Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, text));
}
