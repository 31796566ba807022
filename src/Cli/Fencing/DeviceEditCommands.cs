using System.CommandLine;
using System.Text;
using Ocf.Configuration;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf fence device add</c>, <c>update</c> and <c>delete</c>, with the syntax of <c>pcs stonith</c>.
/// </summary>
internal sealed class DeviceEditCommands(Terminal terminal)
{
    private readonly Argument<string[]> _settings = new("SETTING")
    {
        Description = "NAME=VALUE of the agent, pcmk_host_list, pcmk_host_map, pcmk_delay_base, pcmk_off_timeout, "
            + "action=reboot; then: meta KEY=VALUE of the cluster file",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string?> _folder = new("--fence-agents")
    {
        Description = "Where fence agents are",
        HelpName = "DIR",
    };

    public Command Add()
    {
        var id = new Argument<string>("ID") { Description = "The name of the new device" };
        var agent = new Argument<string>("AGENT") { Description = "A fence agent, such as fence_ipmilan" };
        var command = Checked("add", "Add a fence device (STONITH)", [id, agent], (parsed, words) =>
            new AddDevice(parsed.GetRequiredValue(id), parsed.GetRequiredValue(agent), words));
        command.Aliases.Add("create");
        return command.With(new MayExistOption());
    }

    public Command Update()
    {
        var id = Known();
        return Checked("update", "Change a fence device; an empty value resets a setting", [id], (parsed, words) =>
            new UpdateDevice(parsed.GetRequiredValue(id), words));
    }

    public Command Delete()
    {
        var id = Known();
        var command = EditCommand.Create("delete", "Remove a fence device", [id], terminal, parsed =>
            new((new DeleteDevice(parsed.GetRequiredValue(id)), null)));
        command.Aliases.Add("remove");
        return command;
    }

    private static Argument<string> Known()
    {
        var id = new Argument<string>("DEVICE") { Description = "Its id" };
        id.CompleteDevices();
        return id;
    }

    /// <summary>
    /// Creates an edit command that first validates the device's settings with its agent. Otherwise a mistake would
    /// show only when a node has to be fenced.
    /// </summary>
    private Command Checked(
        string name, string description, Argument<string>[] leading, Func<ParseResult, string[], FileEdit> create) =>
        EditCommand.Create(name, description, [.. leading, _settings], terminal, async parsed =>
        {
            var id = parsed.GetRequiredValue(leading[0]);
            var words = parsed.GetValue(_settings) ?? [];
            var edit = create(parsed, words);

            // Apply the edit to a copy of the running file, to get the device as it would be configured.
            var running = new RunningCluster(parsed.GetValue<string?>("--socket"), LocalNode.Timeout, stop: default);
            var text = edit.Change(Encoding.UTF8.GetString((await running.ReadAsync()).File), out _);
            var read = ClusterFileReader.Read(Encoding.UTF8.GetBytes(text ?? ""), fileName: "");
            if (read.Value?.Cluster is not { } cluster) return (edit, null); // The change itself reports errors.
            var device = cluster.Fencing.First(each => each.Id == id);
            var settingFaults = read.Diagnostics.Where(each => each.Code == Codes.DeviceSetting)
                .Select(each => each.Message).Where(message => message.Contains($"'{id}'"));
            var agentFaults = await AskAgentAsync(cluster, device, parsed.GetValue(_folder));
            var faults = settingFaults.Concat(agentFaults).ToList();
            if (faults.Count > 0 && !parsed.GetValue<bool>("--force"))
                throw new CommandFailure(
                    ExitCode.Usage, $"{string.Join("\nocf: ", faults)}\nocf: nothing was changed; --force overrides");
            foreach (var fault in faults) terminal.Error.WriteLine($"warning: {fault}");
            return (edit, null);
        }).With(_folder);

    /// <summary>Returns why the device is unusable here, or a message for each parameter its agent lacks.</summary>
    private static async Task<IEnumerable<string>> AskAgentAsync(
        ClusterConfiguration cluster, FencingDevice device, string? folder)
    {
        using var bench = new FenceBench(cluster, folder);
        if (bench.WhyNotUsable(device) is { } why) return [why];
        if (device.IsWatchdog || device.Targets.IsEmpty) return [];
        var known = (await bench.DescribeAsync(device)).Parameters;
        return from each in new FenceParameters(device).ForAgent
               let given = ParameterName.ForAgent(each.Key)
               where known.Count > 0 && !known.Any(name => FenceParameters.IsSame(name, given))
               let near = Spelling.Nearest(given, known) is { } name ? $"; did you mean '{name}'?" : ""
               select $"{device.Agent} has no parameter '{given}'{near}";
    }
}
