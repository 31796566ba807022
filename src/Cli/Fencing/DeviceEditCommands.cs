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

    private readonly Option<string?> _agentFolder = new("--fence-agents")
    {
        Description = "Where fence agents are",
        HelpName = "DIR",
    };

    public Command Add()
    {
        var id = new Argument<string>("ID") { Description = "The name of the new device" };
        var agent = new Argument<string>("AGENT") { Description = "A fence agent, such as fence_ipmilan" };
        var command = CreateValidatingCommand("add", "Add a fence device (STONITH)", [id, agent], (parsed, settings) =>
            new AddDevice(parsed.GetRequiredValue(id), parsed.GetRequiredValue(agent), settings));
        command.Aliases.Add("create");
        return command.With(new MayExistOption());
    }

    public Command Update()
    {
        var id = ExistingDeviceArgument();
        return CreateValidatingCommand(
            "update", "Change a fence device; an empty value resets a setting", [id], (parsed, settings) =>
            new UpdateDevice(parsed.GetRequiredValue(id), settings));
    }

    public Command Delete()
    {
        var id = ExistingDeviceArgument();
        var command = EditCommand.Create("delete", "Remove a fence device", [id], terminal, parsed =>
            new((new DeleteDevice(parsed.GetRequiredValue(id)), Subject: null)));
        command.Aliases.Add("remove");
        return command;
    }

    private static Argument<string> ExistingDeviceArgument()
    {
        var id = new Argument<string>("DEVICE") { Description = "Its id" };
        id.CompleteDevices();
        return id;
    }

    /// <summary>
    /// Creates an edit command that first validates the device's settings with its agent. Otherwise a mistake would
    /// show only when a node has to be fenced.
    /// </summary>
    private Command CreateValidatingCommand(
        string name, string description, Argument<string>[] leadingArguments,
        Func<ParseResult, string[], FileEdit> createEdit) =>
        EditCommand.Create(name, description, [.. leadingArguments, _settings], terminal, async parsed =>
        {
            var id = parsed.GetRequiredValue(leadingArguments[0]);
            var settings = parsed.GetValue(_settings) ?? [];
            var edit = createEdit(parsed, settings);

            // Apply the edit to a copy of the running file, to get the device as it would be configured.
            var running = new RunningCluster(parsed.GetValue<string?>("--socket"), LocalNode.Timeout, stop: default);
            var editedText = edit.Change(Encoding.UTF8.GetString((await running.ReadAsync()).File), out _);
            var read = ClusterFileReader.Read(Encoding.UTF8.GetBytes(editedText ?? ""), fileName: "");
            // If the edited file is invalid, skip the validation. Applying the edit will then report the errors.
            if (read.Value?.Cluster is not { } cluster) return (edit, Subject: null);
            var device = cluster.Fencing.First(each => each.Id == id);
            var settingFaults = read.Diagnostics.Where(each => each.Code == Codes.DeviceSetting)
                .Select(each => each.Message).Where(message => message.Contains($"'{id}'"));
            var agentFaults = await FindAgentProblemsAsync(cluster, device, parsed.GetValue(_agentFolder));
            var faults = settingFaults.Concat(agentFaults).ToList();
            if (faults.Count > 0 && !parsed.GetValue<bool>("--force"))
                throw new CommandFailure(
                    ExitCode.Usage, $"{string.Join("\nocf: ", faults)}\nocf: nothing was changed; --force overrides");
            foreach (var fault in faults) terminal.Error.WriteLine($"warning: {fault}");
            return (edit, Subject: null);
        }).With(_agentFolder);

    /// <summary>
    /// Returns why the device is unusable on this machine, or else a message for each configured parameter that the
    /// agent does not know. If the agent lists no parameters, nothing can be checked.
    /// </summary>
    private static async Task<IEnumerable<string>> FindAgentProblemsAsync(
        ClusterConfiguration cluster, FencingDevice device, string? folder)
    {
        using var bench = new FenceBench(cluster, folder);
        if (bench.WhyNotUsable(device) is { } why) return [why];
        if (device.IsWatchdog || device.Targets.IsEmpty) return [];
        var agentParameters = (await bench.ReadAbilitiesAsync(device)).Parameters;
        return from each in new FenceParameters(device).ForAgent
               let parameter = ParameterName.ForAgent(each.Key)
               where agentParameters.Count > 0
                   && !agentParameters.Any(name => FenceParameters.IsSameName(name, parameter))
               let hint = Spelling.Nearest(parameter, agentParameters) is { } name ? $"; did you mean '{name}'?" : ""
               select $"{device.Agent} has no parameter '{parameter}'{hint}";
    }
}
