namespace Ocf.Tests;

/// <summary>What a test may need beyond the .NET SDK and the essential programs of a Linux system.</summary>
public enum Need
{
    Root,
    Namespaces,
    NetworkTools,
    Realtime,
    Cgroups,
    Fuse,
    Ipv6,
    Git,
    History,
    Compiler,
    Python,
    Procps,
    Strace,
    Fonts,
    Chromium,
    Databases,
    ResourceAgents,
    ReplicationAgents,
    RabbitMq,
    Services,
    FenceAgents,
    Pacemaker,
    Prometheus,
    Snmp,
    Haproxy,
    Qemu,
    Lintian,
    Debootstrap,
}
