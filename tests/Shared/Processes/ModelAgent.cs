namespace Ocf.Tests;

/// <summary>
/// An agent that keeps its contract, whose resource is a file. A test can plant a mistake in any of its actions.
/// </summary>
internal static class ModelAgent
{
    public const string MetaData = """
        <?xml version="1.0"?>
        <resource-agent name="model" version="2.1">
          <version>1.1</version>
          <longdesc lang="en">
            A resource that is a file.

            It does nothing.
          </longdesc>
          <shortdesc lang="en">A file as a resource</shortdesc>
          <parameters>
            <parameter name="file" required="1" unique="1">
              <longdesc lang="en">The file that exists while the resource runs.</longdesc>
              <shortdesc lang="en">The file</shortdesc>
              <content type="string"/>
            </parameter>
            <parameter name="level" reloadable="1">
              <shortdesc lang="en">How high</shortdesc>
              <content type="integer" default="3"/>
            </parameter>
            <parameter name="color">
              <shortdesc lang="en">Which one</shortdesc>
              <content type="select" default="red"><option value="red"/><option value="green"/></content>
            </parameter>
          </parameters>
          <actions>
            <action name="start" timeout="100s"/>
            <action name="stop" timeout="100s"/>
            <action name="monitor" timeout="90s" interval="10s" depth="0"/>
            <action name="promote" timeout="90s"/>
            <action name="demote" timeout="90s"/>
            <action name="notify" timeout="90s"/>
            <action name="reload" timeout="90s"/>
            <action name="meta-data" timeout="90s"/>
            <action name="validate-all" timeout="90s"/>
          </actions>
        </resource-agent>
        """;

    /// <param name="mistake">Shell commands that run before the action; they know <c>$1</c> and <c>$f</c>.</param>
    public static string Body(string mistake = "") => $$"""
        if [ "$1" = meta-data ]; then cat <<'END'
        {{MetaData}}
        END
        exit 0; fi
        f=$OCF_RESKEY_file
        {{mistake}}
        [ -n "$f" ] || exit 6
        case $1 in
            start) [ -e "$f" ] || echo 0 > "$f"; crm_master -v 10 ;;
            stop) rm -f "$f"; crm_master -D ;;
            monitor) [ -e "$f" ] || exit 7; exit "$(cat "$f")" ;;
            promote) echo 8 > "$f" ;;
            demote) echo 0 > "$f" ;;
            notify | reload | validate-all) ;;
            *) exit 3 ;;
        esac
        """;
}
