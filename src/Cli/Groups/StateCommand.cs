using System.Buffers.Text;
using System.CommandLine;
using System.Globalization;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf state</c>: reads, writes and watches the replicated state, much like <c>corosync-cmapctl</c>.
/// </summary>
internal static class StateCommand
{
    public static Command Create(Terminal terminal)
    {
        var key = new Argument<string>("KEY") { Description = "The whole key; under local/ for this node only" };
        var amount = new Argument<long>("AMOUNT") { Description = "A whole number", DefaultValueFactory = _ => 1 };
        var fromLocalCopy =
            new Option<bool>("--known") { Description = "As this node knows them: maybe old, but at once" };
        var revision = new Option<bool>("--revision") { Description = "Print its revision and a space first" };
        var prefix = new Argument<string>("PREFIX")
        {
            Description = "Only keys that begin with it",
            Arity = ArgumentArity.ZeroOrOne,
            DefaultValueFactory = _ => "",
        };
        return new Command("state", "Read and write the replicated state")
        {
            ClientCommand.Create("get", "Print the value of an entry", [key], async (parsed, cluster, stop) =>
            {
                var name = parsed.GetRequiredValue(key);
                var entry = await cluster.State.GetAsync(name, stop)
                    ?? throw new CommandFailure(ExitCode.NoSuchObject, $"there is no entry '{name}'");
                terminal.Output.WriteLine(parsed.GetValue(revision) ? $"{entry.Revision} {entry.Value}" : entry.Value);
            }).With(revision),
            CreateSetCommand(key),
            CreateHoldCommand(),
            ClientCommand.Create("add", "Add to an integer, and print the sum", [key, amount],
                async (parsed, cluster, stop) =>
                {
                    var sum = await cluster.State.AddAsync(parsed.GetRequiredValue(key), parsed.GetValue(amount), stop);
                    terminal.Output.WriteLine(sum.ToString(CultureInfo.InvariantCulture));
                }),
            CreateRemoveCommand(key, terminal),
            ClientCommand.Create("list", "Print all entries", [prefix], async (parsed, cluster, stop) =>
            {
                var state = cluster.State;
                var keyPrefix = parsed.GetRequiredValue(prefix);
                var entries = parsed.GetValue(fromLocalCopy)
                    ? await state.ListKnownAsync(keyPrefix, stop)
                    : await state.ListAsync(keyPrefix, stop);
                foreach (var entry in entries) terminal.Output.WriteLine(FormatEntry(entry));
                // Give a hint if the user typed the prefix of the cluster's own entries without its final slash, and
                // so found nothing.
                var lacksOnlySlash = keyPrefix + "/" == ClusterEntry.Prefix;
                if (!lacksOnlySlash || entries.Count > 0) return;

                // This call lists the node attributes, which are among the cluster's own entries, only as a permission
                // check. It throws if the user may not read them, because the hint would then be of no use.
                await state.ListKnownAsync(AttributeName.Prefix, stop);
                terminal.Error.WriteLine($"the entries of the cluster itself need the prefix '{ClusterEntry.Prefix}'");
            }).With(fromLocalCopy),
            CreateWatchCommand(prefix, terminal),
        };
    }

    private static Command CreateSetCommand(Argument<string> key)
    {
        var value = new Argument<string>("VALUE") { Description = "The value; bytes in base64" };
        var type = new Option<string>("--type") { Description = "What the value is (default: text)" };
        type.AcceptOnlyFromAmong("text", "integer", "bytes");
        var condition = new EntryCondition();
        var timeToLive = CreateTimeToLiveOption();
        return ClientCommand.Create("set", "Set an entry", [key, value], (parsed, cluster, stop) =>
        {
            var name = parsed.GetRequiredValue(key);
            var text = parsed.GetRequiredValue(value);
            // The parser would accept a mistyped --if option as the value, and the write would lose its condition.
            var hasOptionTerminator = parsed.Tokens.Any(each => each.Value == "--");
            if (text.StartsWith("--if", StringComparison.Ordinal) && !hasOptionTerminator)
                throw new CommandFailure(ExitCode.Usage, $"unknown option '{text}'; as a value it follows '--'");
            // A write carries either a text (the second argument), bytes, or an integer.
            StateWrite write = parsed.GetValue(type) switch
            {
                "integer" when long.TryParse(text, CultureInfo.InvariantCulture, out var number) =>
                    new(name, null, Integer: number),
                "integer" => throw new CommandFailure(ExitCode.Usage, $"'{text}' is no whole number of 64 bits"),
                "bytes" when Base64.IsValid(text) => new(name, null, new Payload(Convert.FromBase64String(text))),
                "bytes" => throw new CommandFailure(ExitCode.Usage, "the value is not base64; 'base64 -w0' makes it"),
                _ => new(name, text),
            };
            return condition.WriteAsync(parsed, cluster.State, write, parsed.GetValue(timeToLive), stop);
        }).With(type, timeToLive, condition.Revision, condition.Value, condition.Absent);
    }

    private static Option<TimeSpan?> CreateTimeToLiveOption() => new("--ttl")
    {
        Description = "Remove it after this time, such as 30s or 2h, unless it is set again",
        HelpName = "TIME",
        CustomParser = result =>
        {
            var text = result.Tokens[0].Value;
            // A bare number means seconds. An invalid text is read as zero, which the range check rejects.
            var time = LifetimeOption.Read(text.All(char.IsAsciiDigit) ? text + "s" : text);
            if (time < TimeSpan.FromMilliseconds(1) || time > TimeLeft.MaxTimeToLive)
                result.AddError($"--ttl needs a time from 1ms to 365d, such as 30s or 2h, not '{text}'");
            return time;
        },
    };

    private static Command CreateHoldCommand()
    {
        var key = new Argument<string>("KEY") { Description = "The whole key, which must not exist" };
        var value = new Argument<string>("VALUE") { Description = "A text" };
        var program = ExclusiveCommandRunner.CreateCommandArgument("What to run meanwhile, after '--'");
        var guard = new GuardOptions();
        const string description = "Make an entry that ends with a command, or with its node";
        return ClientCommand.CreateInterruptible(
            "hold", description, [key, value, program], guard.All, async (parsed, cluster, stop) =>
            {
                var name = parsed.GetRequiredValue(key);
                await using var hold = await cluster.State.HoldAsync(name, parsed.GetRequiredValue(value), stop);
                return await ExclusiveCommandRunner.RunAsync(
                    parsed.GetRequiredValue(program), guard.Read(parsed), $"the entry '{name}'", hold, stop);
            });
    }

    private static Command CreateRemoveCommand(Argument<string> key, Terminal terminal)
    {
        var byPrefix =
            new Option<bool>("--prefix") { Description = "All entries that begin with KEY; prints their number" };
        const string description = "Remove an entry, or take it from the client that holds it";
        var condition = new EntryCondition();
        return ClientCommand.Create("remove", description, [key], async (parsed, cluster, stop) =>
        {
            var name = parsed.GetRequiredValue(key);
            if (parsed.GetValue(byPrefix) && condition.CountConditions(parsed) > 0)
                throw new CommandFailure(ExitCode.Usage, "a condition is for one entry; leave out --prefix");
            // A write without a value removes its entry.
            if (parsed.GetValue(byPrefix)) terminal.Output.WriteLine(await RemoveAllAsync(cluster, name, stop));
            else await condition.WriteAsync(parsed, cluster.State, new StateWrite(name, null), timeToLive: null, stop);
        }).With(byPrefix, condition.Revision, condition.Value);
    }

    private static async Task<int> RemoveAllAsync(Cluster cluster, string prefix, CancellationToken stop)
    {
        // Zip stops at the end of the shorter text, so this is true if either prefix begins with the other.
        var overlapsClusterEntries = prefix.Zip(ClusterEntry.Prefix).All(pair => pair.First == pair.Second);
        if (overlapsClusterEntries)
            throw new CommandFailure(
                ExitCode.Usage,
                $"'{prefix}' covers the cluster's own entries in {ClusterEntry.Prefix}; use another prefix");
        var entries = await cluster.State.ListAsync(prefix, stop);
        var removals = entries.Select(each => new StateWrite(each.Key, null));
        // One change holds a limited number of writes. The empty dictionary means that it has no conditions.
        foreach (var batch in removals.Chunk(StateLimits.Parts))
            await cluster.State.TryChangeAsync(new Dictionary<string, ulong>(), batch, stop);
        return entries.Count;
    }

    private static Command CreateWatchCommand(Argument<string> prefix, Terminal terminal)
    {
        var after = new Option<ulong?>("--after")
        {
            Description = "Only the changes after this revision; ends with 110 at a gap",
            HelpName = "REVISION",
        };
        var resync = new Option<bool>("--resync") { Description = "With --after: print all entries at a gap instead" };
        const string description = "Print all entries, and then each change with its revision";
        return ClientCommand.CreateLongRunning("watch", description, [prefix], async (parsed, cluster, stop) =>
        {
            var keyPrefix = parsed.GetRequiredValue(prefix);
            var knownRevision = parsed.GetValue(after);
            // Whether the reader already has a state to which changes apply: from --after, or from an earlier update.
            var hasBaseline = knownRevision > 0;
            // A gap is a range of changes that the cluster no longer keeps.
            var continuesAfterGap = knownRevision is null || parsed.GetValue(resync);
            try
            {
                await foreach (var update in cluster.State
                    .WatchAsync(keyPrefix, knownRevision ?? 0, continuesAfterGap, stop))
                {
                    // A reader that already has a state gets a complete snapshot only if it has missed changes.
                    PrintUpdate(update, isGap: hasBaseline && update.IsWhole, terminal);
                    hasBaseline = true;
                }
            }
            catch (RevisionCompactedException gap)
            {
                throw new CommandFailure(ExitCode.Expired, $"{gap.Message}: add --resync");
            }

            return ExitCode.Success;
        }).With(after, resync);
    }

    private static void PrintUpdate(StateUpdate update, bool isGap, Terminal terminal)
    {
        var revision = update.Revision.ToString(CultureInfo.InvariantCulture);
        if (isGap) terminal.Output.WriteLine($"{revision}: changes are missing; all entries follow");
        foreach (var entry in update.Entries) terminal.Output.WriteLine($"{revision}: {FormatEntry(entry)}");
        foreach (var key in update.Removed) terminal.Output.WriteLine($"{revision}: {key} is removed");
        terminal.Output.Flush();
    }

    private static string FormatEntry(Entry entry)
    {
        var typeNote = entry.Type == StateType.Text ? "" : $" ({entry.Type})".ToLowerInvariant();
        var holderNote = entry.Holder == "" ? "" : $" (held by a client on {entry.Holder})";
        return entry.Key + typeNote + $" = {entry.Value}{holderNote}";
    }
}
