using System.Globalization;

namespace Ocf.Real;

/// <summary>
/// The commands that agents expect of their resource manager (<c>crm_master</c>, <c>attrd_updater</c> and others), in a
/// folder that the environment of an agent names.
/// </summary>
internal sealed class AgentCommands
{
    private static readonly string[] Names =
    [
        "crm_master", "crm_attribute", "attrd_updater", "crm_node", "crm_resource", "crm_mon", "pacemakerd",
        "ha_logger",
    ];

    /// <summary>The program that runs services of systemd and init scripts as if they were OCF agents.</summary>
    public const string ServiceAgent = "service-agent";


    /// <param name="home">A folder of this node alone, on a disk from which programs can be run.</param>
    /// <param name="node">The name of this node.</param>
    /// <param name="members">The names of all configured nodes.</param>
    public AgentCommands(string home, string node, IEnumerable<string> members)
    {
        Home = home;
        Directory.CreateDirectory(Folder);
        Boot = NoteBoot();
        Keep(Path.Combine(home, "node"), Text(node));
        NoteMembers(members);
        foreach (var name in Names) Link(name, Install("agent-commands"));
        Install(ServiceAgent);
        LinkSystemPrograms();
    }

    public string Home { get; }

    /// <summary>Where the commands are.</summary>
    public string Folder => Path.Combine(Home, "bin");

    /// <summary>
    /// The same for as long as what runs here may outlive this process: a new one follows a boot of the machine, and
    /// the departure of the node.
    /// </summary>
    public string Boot { get; }

    private string BootNote => Path.Combine(Home, "boot");

    /// <summary>The node has left: its next life begins without what agents said while it was a member.</summary>
    public void ForgetBoot() => File.Delete(BootNote);

    /// <param name="members">The names of all configured nodes.</param>
    public void NoteMembers(IEnumerable<string> members) =>
        Keep(Path.Combine(Home, "members"), Text(string.Join('\n', members)));

    private string NoteBoot()
    {
        var machine = File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim();
        var kept = File.Exists(BootNote) ? File.ReadAllText(BootNote).Trim() : "";
        if (kept.StartsWith(machine, StringComparison.Ordinal)) return kept;
        var boot = $"{machine} {DateTime.UtcNow.Ticks.ToString(CultureInfo.InvariantCulture)}";
        Keep(BootNote, Text(boot));
        return boot;
    }

    /// <summary>An agent may be running the program, so it is replaced and never written to.</summary>
    private string Install(string file)
    {
        using var script = typeof(AgentCommands).Assembly.GetManifestResourceStream($"Ocf.Real.{file}.sh")
            ?? throw new InvalidOperationException($"{file} is not part of the program");
        var content = new byte[script.Length];
        script.ReadExactly(content);
        var program = Path.Combine(Folder, file);
        Keep(program, content);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(program, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        return file;
    }

    /// <summary>Agents look here for the system's programs too: the folder stands in the place of theirs.</summary>
    private void LinkSystemPrograms()
    {
        const string programs = "/usr/sbin";
        if (!Directory.Exists(programs)) return;
        foreach (var path in Directory.EnumerateFiles(programs)) Link(Path.GetFileName(path), path);
    }

    private void Link(string name, string target)
    {
        var link = new FileInfo(Path.Combine(Folder, name));
        if (link.LinkTarget is null) link.CreateAsSymbolicLink(target);
    }

    private static void Keep(string path, byte[] content)
    {
        if (!File.Exists(path) || !File.ReadAllBytes(path).AsSpan().SequenceEqual(content))
            DurableFile.Replace(path, content);
    }

    private static byte[] Text(string line) => System.Text.Encoding.UTF8.GetBytes(line + "\n");
}
