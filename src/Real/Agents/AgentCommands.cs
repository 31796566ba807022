using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Ocf.Real;

/// <summary>
/// The commands that agents expect of their resource manager (<c>crm_master</c>, <c>attrd_updater</c> and others), in a
/// folder that the environment of an agent names.
/// </summary>
internal sealed class AgentCommands
{
    /// <summary>The shell script that runs services of systemd and init scripts as if they were OCF agents.</summary>
    public const string ServiceAgent = "service-agent";

    /// <summary>Pacemaker's tools. Those without a stand-in are linked too, so that their calls are reported.</summary>
    public static readonly string[] Tools =
    [
        "attrd_updater", "cibadmin", "crm_attribute", "crm_diff", "crm_failcount", "crm_master", "crm_mon", "crm_node",
        "crm_resource", "crm_rule", "crm_shadow", "crm_simulate", "crm_standby", "crm_ticket", "crm_verify", "crmadmin",
        "stonith_admin",
    ];

    /// <summary>The names under which <see cref="Program"/> acts as a stand-in.</summary>
    public static readonly string[] Names = [.. Tools, "pacemakerd", "ha_logger", DlmLaunch.Helper];

    /// <param name="home">A folder of this node alone. Nothing in it is executed, but through links.</param>
    /// <param name="node">The name of this node.</param>
    public AgentCommands(string home, string node)
    {
        Home = home;
        Directory.CreateDirectory(Folder);
        Boot = NoteBoot();
        Keep(Path.Combine(home, "node"), Text(node));
        foreach (var name in Names) Link(Path.Combine(Folder, name), Program);
        Install(ServiceAgent);
        LinkSystemPrograms();
        // The commands of release 0.1.0 would wait for ever for an answer of this node.
        if (Directory.Exists(Path.Combine(home, "bin"))) Directory.Delete(Path.Combine(home, "bin"), recursive: true);
    }

    /// <summary>The file of <c>ocf</c>. The native program may have any name.</summary>
    public static string Program =>
        !RuntimeFeature.IsDynamicCodeSupported && Assembly.GetEntryAssembly()?.GetName().Name == "ocf"
        && Environment.ProcessPath is { } own
            ? own
            : Path.Combine(AppContext.BaseDirectory, "ocf");

    public string Home { get; }

    /// <summary>Not that of release 0.1.0, which would keep these links after a downgrade.</summary>
    public string Folder => Path.Combine(Home, "sbin");

    /// <summary>
    /// The same for as long as what runs here may outlive this process: a new one follows a boot of the machine, and
    /// the departure of the node.
    /// </summary>
    public string Boot { get; }

    private string BootNote => Path.Combine(Home, "boot");

    /// <summary>
    /// The node has left: its next incarnation begins without what agents said while it was a member.
    /// </summary>
    public void ForgetBoot() => File.Delete(BootNote);

    /// <summary>Replaces a link atomically, because the daemon of an agent may use it at any time.</summary>
    public static void Link(string path, string target)
    {
        var present = new FileInfo(path).LinkTarget;
        if (present is null) File.CreateSymbolicLink(path, target);
        if (present is null || present == target) return;
        var next = TemporaryFile.Create(path, name => File.CreateSymbolicLink(name, target));
        File.Move(next.FullName, path, overwrite: true);
    }

    private string NoteBoot()
    {
        var machine = BootId.Read();
        var kept = File.Exists(BootNote) ? File.ReadAllText(BootNote).Trim() : "";
        if (kept.StartsWith(machine, StringComparison.Ordinal)) return kept;
        var boot = $"{machine} {DateTime.UtcNow.Ticks.ToString(CultureInfo.InvariantCulture)}";
        Keep(BootNote, Text(boot));
        return boot;
    }

    /// <summary>A shell may be reading the script, so it is replaced and never written to.</summary>
    private void Install(string file)
    {
        using var script = typeof(AgentCommands).Assembly.GetManifestResourceStream($"Ocf.Real.{file}.sh")
            ?? throw new InvalidOperationException($"{file} is not part of the program");
        var content = new byte[script.Length];
        script.ReadExactly(content);
        Keep(Path.Combine(Folder, file), content);
    }

    /// <summary>Agents look here for the system's programs too: the folder stands in the place of theirs.</summary>
    private void LinkSystemPrograms()
    {
        const string programs = "/usr/sbin";
        if (!Directory.Exists(programs)) return;
        foreach (var path in Directory.EnumerateFiles(programs))
            if (Path.GetFileName(path) is var name && !Names.Contains(name))
                Link(Path.Combine(Folder, name), path);
    }

    private static void Keep(string path, byte[] content)
    {
        if (!File.Exists(path) || !File.ReadAllBytes(path).AsSpan().SequenceEqual(content))
            DurableFile.Replace(path, content);
    }

    private static byte[] Text(string line) => System.Text.Encoding.UTF8.GetBytes(line + "\n");
}
