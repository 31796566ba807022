using System.CommandLine;
using System.Runtime.CompilerServices;
using Ocf.Cli;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>Runs the program in this process, at the root of the tree, and keeps what it said.</summary>
internal sealed record ProgramRun(int ExitCode, string Output, string Error)
{
    private const string FirstVersion = "admin_epoch=\"0\" epoch=\"1\" num_updates=\"0\"";

    public static string Root { get; } = FindRoot();

    /// <summary>The commands of both programs.</summary>
    public static Command Tree() =>
        CommandLine.BuildTree(new Terminal(TextWriter.Null, TextWriter.Null) { Testbed = new TestbedCommands() });

    public static Task<ProgramRun> Of(params string[] args) => Of(TextReader.Null, args);

    /// <param name="input">What a user types.</param>
    public static async Task<ProgramRun> Of(TextReader input, params string[] args)
    {
        Directory.SetCurrentDirectory(Root); // The test runner stands elsewhere.
        var output = new StringWriter();
        var error = new StringWriter();
        var terminal = new Terminal(output, error) { Input = input, Testbed = new TestbedCommands() };
        var code = await CommandLine.RunAsync(args, terminal);
        return new ProgramRun(code, output.ToString(), error.ToString());
    }

    /// <summary>Returns the CIB that the import makes of crmsh text, with the parts that the schema requires.</summary>
    public static string CibOf(string text) => CibFile.SelectFrom([("-", text)]).Xml
        .Replace("<cib>", """<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" """ + FirstVersion + ">")
        .Replace("</cib>", "<status/></cib>");

    /// <summary>All that a user would see, for a golden file.</summary>
    public override string ToString() => $"exit {ExitCode}\n--- stdout\n{Output}--- stderr\n{Error}";

    /// <summary>As by the script, and not on a build server, which would have more to read.</summary>
    [ModuleInitializer]
    internal static void BeCalledAsByTheScript()
    {
        Environment.SetEnvironmentVariable("OCF_COMMAND", "./ocf");
        Environment.SetEnvironmentVariable("GITHUB_ACTIONS", null);
        Environment.SetEnvironmentVariable("GITHUB_STEP_SUMMARY", null);
    }

    private static string FindRoot([CallerFilePath] string file = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(file) ?? ".", "..", ".."));
}
