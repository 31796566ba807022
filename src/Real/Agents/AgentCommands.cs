using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Ocf.Real;

/// <summary>
/// Installs the commands that agents expect from their resource manager (<c>crm_master</c>, <c>attrd_updater</c> and
/// others) as links to <c>ocf</c>, in a folder that is named in each agent's environment.
/// </summary>
internal sealed class AgentCommands
{
    /// <summary>The shell script that runs services of systemd and init scripts as if they were OCF agents.</summary>
    public const string ServiceAgent = "service-agent";

    /// <summary>
    /// Pacemaker's tools. Those that Ocf does not emulate are linked too, so that their calls are reported.
    /// </summary>
    public static readonly string[] Tools =
    [
        "attrd_updater", "cibadmin", "crm_attribute", "crm_diff", "crm_failcount", "crm_master", "crm_mon", "crm_node",
        "crm_resource", "crm_rule", "crm_shadow", "crm_simulate", "crm_standby", "crm_ticket", "crm_verify", "crmadmin",
        "stonith_admin",
    ];

    /// <summary>The command names that <see cref="Program"/> emulates when it is started under them.</summary>
    public static readonly string[] Names = [.. Tools, "pacemakerd", "ha_logger", DlmLaunch.Helper];

    /// <param name="home">A folder that only this node uses. Nothing in it is executed, except through links.</param>
    /// <param name="node">The name of this node.</param>
    public AgentCommands(string home, string node)
    {
        Home = home;
        Directory.CreateDirectory(Folder);
        Boot = LoadOrCreateBootId();
        WriteIfChanged(Path.Combine(home, "node"), EncodeLine(node));
        foreach (var name in Names) Link(Path.Combine(Folder, name), Program);
        InstallScript(ServiceAgent);
        LinkSystemPrograms();
        // Release 0.1.0 kept its commands in "bin". They would wait forever for an answer from this node.
        if (Directory.Exists(Path.Combine(home, "bin"))) Directory.Delete(Path.Combine(home, "bin"), recursive: true);
    }

    /// <summary>The path of the <c>ocf</c> executable.</summary>
    public static string Program
    {
        get
        {
            // The native (ahead-of-time) executable may have been renamed, so use the path of this process.
            var isNativeOcf =
                !RuntimeFeature.IsDynamicCodeSupported && Assembly.GetEntryAssembly()?.GetName().Name == "ocf";
            if (isNativeOcf && Environment.ProcessPath is { } processPath) return processPath;
            return Path.Combine(AppContext.BaseDirectory, "ocf");
        }
    }

    public string Home { get; }

    /// <summary>
    /// The folder of the commands. It is not the folder that release 0.1.0 used, because after a downgrade that release
    /// would keep these links.
    /// </summary>
    public string Folder => Path.Combine(Home, "sbin");

    /// <summary>
    /// An id that stays the same for as long as resources may outlive this process. It changes when the machine reboots
    /// and when the node leaves the cluster.
    /// </summary>
    public string Boot { get; }

    private string BootIdFile => Path.Combine(Home, "boot");

    /// <summary>
    /// Resets the boot id after the node has left, so that its next incarnation starts without what agents reported
    /// while it was a member.
    /// </summary>
    public void ResetBootId() => File.Delete(BootIdFile);

    /// <summary>Replaces a link atomically, because the daemon of an agent may use it at any time.</summary>
    public static void Link(string path, string target)
    {
        var currentTarget = new FileInfo(path).LinkTarget;
        if (currentTarget is null) File.CreateSymbolicLink(path, target);
        if (currentTarget is null || currentTarget == target) return;
        var newLink = TemporaryFile.Create(path, name => File.CreateSymbolicLink(name, target));
        File.Move(newLink.FullName, path, overwrite: true);
    }

    /// <summary>Returns the stored id if it dates from this boot of the machine, or else stores a new one.</summary>
    private string LoadOrCreateBootId()
    {
        var machineBootId = BootId.Read();
        var storedId = File.Exists(BootIdFile) ? File.ReadAllText(BootIdFile).Trim() : "";
        if (storedId.StartsWith(machineBootId, StringComparison.Ordinal)) return storedId;
        var boot = $"{machineBootId} {DateTime.UtcNow.Ticks.ToString(CultureInfo.InvariantCulture)}";
        WriteIfChanged(BootIdFile, EncodeLine(boot));
        return boot;
    }

    /// <summary>
    /// Installs an embedded script. A shell may be reading the old file, so it is replaced and never written in place.
    /// </summary>
    private void InstallScript(string file)
    {
        using var script = typeof(AgentCommands).Assembly.GetManifestResourceStream($"Ocf.Real.{file}.sh")
            ?? throw new InvalidOperationException($"{file} is not part of the program");
        var content = new byte[script.Length];
        script.ReadExactly(content);
        WriteIfChanged(Path.Combine(Folder, file), content);
    }

    /// <summary>
    /// Links the programs of <c>/usr/sbin</c> into the command folder. Agents get that folder as their
    /// <c>HA_SBIN_DIR</c>, and so look for the system's programs there too.
    /// </summary>
    private void LinkSystemPrograms()
    {
        const string programs = "/usr/sbin";
        if (!Directory.Exists(programs)) return;
        foreach (var path in Directory.EnumerateFiles(programs))
        {
            var name = Path.GetFileName(path);
            if (!Names.Contains(name)) Link(Path.Combine(Folder, name), path);
        }
    }

    private static void WriteIfChanged(string path, byte[] content)
    {
        if (!File.Exists(path) || !File.ReadAllBytes(path).AsSpan().SequenceEqual(content))
            DurableFile.Replace(path, content);
    }

    private static byte[] EncodeLine(string line) => System.Text.Encoding.UTF8.GetBytes(line + "\n");
}
