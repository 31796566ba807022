using System.CommandLine;

namespace Ocf.Monitor;

/// <summary>The command line. This file is also compiled into <c>ocf</c>, for help, completion and man pages.</summary>
internal static class MonitorOptions
{
    public static Option<string?> Socket { get; } = new("--socket")
    {
        Description = "The socket of the node (default: OCF_SOCKET, or that of the only node on this machine)",
        HelpName = "PATH",
    };

    public static Option<string?> StateDirectory { get; } = new("--state-dir")
    {
        Description = "Keep the recent events here, so that their numbers go on after a restart",
        HelpName = "DIR",
    };

    public static Option<string> Listen { get; } = new("--listen")
    {
        Description = "Where to serve HTTP; port 0 takes a free port",
        HelpName = "IP:PORT",
        DefaultValueFactory = _ => "127.0.0.1:9664",
    };

    public static Option<string?> Certificate { get; } = new("--tls-cert")
    {
        Description = "Serve HTTPS with this PEM certificate, followed by its chain",
        HelpName = "FILE",
    };

    public static Option<string?> Key { get; } = new("--tls-key")
    {
        Description = "The PEM key of the certificate (default: in the certificate's file)",
        HelpName = "FILE",
    };

    public static Option<string?> TokenFile { get; } = new("--token-file")
    {
        Description = "Require the token in this file, as a bearer token or as a password",
        HelpName = "FILE",
    };

    public static Option<bool> Insecure { get; } = new("--insecure")
    {
        Description = "Allow an address other than loopback without TLS or without a token",
    };

    public static Option<string?> AgentX { get; } = new("--agentx")
    {
        Description = "Serve OCF-MIB and send traps through snmpd: /var/agentx/master, another socket, or tcp:IP:PORT",
        HelpName = "ADDRESS",
    };

    public static Command CreateCommand() => new("monitor", "Serve metrics, SNMP, alerts, health checks and a page")
    {
        Socket, StateDirectory, Listen, Certificate, Key, TokenFile, Insecure, AgentX,
    };
}
