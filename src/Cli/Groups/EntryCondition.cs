using System.CommandLine;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Cli;

/// <summary>The options that make a write of <c>ocf state</c> a compare-and-set.</summary>
internal sealed class EntryCondition
{
    public Option<ulong?> Revision { get; } = new("--if-revision")
    {
        Description = "Only if the entry has the revision that 'get --revision' printed; else exit with 1",
        HelpName = "REVISION",
        CustomParser = result =>
        {
            if (ulong.TryParse(result.Tokens[0].Value, out var revision)) return revision;
            result.AddError($"--if-revision needs a number from 'get --revision', not '{result.Tokens[0].Value}'");
            return null;
        },
    };

    public Option<string> Value { get; } = new("--if-value")
    {
        Description = "Only if the entry has this value; else exit with 1", HelpName = "VALUE",
    };

    public Option<bool> Absent { get; } = new("--if-absent")
    {
        Description = "Only if there is no such entry; else exit with 1",
    };

    public int CountConditions(ParseResult parsed) =>
        new[] { parsed.GetValue(Revision) is not null, parsed.GetValue(Value) is not null, parsed.GetValue(Absent) }
            .Count(isGiven => isGiven);

    /// <summary>Writes the entry, and fails the command if a condition was given and does not hold.</summary>
    public async Task WriteAsync(
        ParseResult parsed, ClusterState state, StateWrite write, TimeSpan? timeToLive, CancellationToken stop)
    {
        if (CountConditions(parsed) > 1)
            throw new CommandFailure(ExitCode.Usage, "give only one of --if-revision, --if-value and --if-absent");
        // Revision 0 means that the entry must not exist, and null that any revision will do.
        var revision = parsed.GetValue(Absent) ? 0 : parsed.GetValue(Revision);
        if (parsed.GetValue(Value) is not { } value)
        {
            if (await TryWriteAsync(revision)) return;
            throw ConditionFailure(revision == 0 ? "exists already" : $"does not have revision {revision}");
        }

        // Retry, because another client may write the same value, with a new revision, between the read and the write.
        while (await state.GetAsync(write.Key, stop) is { } entry && entry.Value == value)
            if (await TryWriteAsync(entry.Revision))
                return;
        throw ConditionFailure("does not have that value");

        async Task<bool> TryWriteAsync(ulong? expected)
        {
            Dictionary<string, ulong> conditions =
                expected is { } expectedRevision ? new() { [write.Key] = expectedRevision } : [];
            return await state.TryWriteAsync(conditions, [write], timeToLive, stop) is not null;
        }

        CommandFailure ConditionFailure(string why) =>
            new(ExitCode.ClaimFailed, $"'{write.Key}' {why}; nothing was changed");
    }
}
