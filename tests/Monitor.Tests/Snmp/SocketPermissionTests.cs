using System.Diagnostics;

namespace Ocf.Tests;

/// <summary>The program itself, without root's right to open any socket.</summary>
[Needs(Need.Snmp, Need.Root)]
public sealed class SocketPermissionTests
{
    [Theory]
    [InlineData("--clear-groups", "permission denied; put 'agentXPerms 0660 0755 Debian-snmp GROUP' in snmpd.conf")]
    [InlineData("--groups=nogroup", "serving OCF-MIB")]
    public async Task The_monitor_needs_the_group_of_the_socket(string groups, string message)
    {
        await using var snmp = await NetSnmp.StartAsync(agent: "agentXPerms 0660 0755 nobody nogroup");
        string[] arguments =
        [
            groups, "--bounding-set=-dac_override", "--inh-caps=-dac_override",
            Path.Combine(AppContext.BaseDirectory, "ocf-monitor"),
            "--socket", $"{snmp.AgentX}.absent", "--listen", "127.0.0.1:0", "--agentx", snmp.AgentX,
        ];
        using var monitor = Process.Start(
            new ProcessStartInfo("setpriv", arguments) { RedirectStandardOutput = true, RedirectStandardError = true });
        Assert.NotNull(monitor);
        try
        {
            string? line;
            do line = await monitor.StandardError.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(3));
            while (line?.StartsWith("snmp:") == false);
            Assert.Contains(message, line);
        }
        finally
        {
            monitor.Kill();
        }
    }
}
