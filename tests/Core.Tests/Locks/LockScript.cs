using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Tests.Locks;

/// <summary>
/// Runs lines such as <c>b take EX try -> b Busy</c> on a <see cref="LockPair"/>: a request, and all that clients are
/// told because of it. A lock is called by the letter of its client and perhaps a digit. Clients a, c and e run on
/// the first node, the others on the second one. A line that ends with a comma does not wait for messages.
/// </summary>
internal sealed class LockScript
{
    public static readonly string[] Modes = ["NL", "CR", "CW", "PR", "PW", "EX"];

    private readonly List<string> _callers = [""];
    private readonly Dictionary<string, ulong> _taken = [];
    private readonly List<Answered> _told = [];
    private readonly LockPair _pair;
    private readonly string _name;

    private LockScript(string name) => (_name, _pair) = (name, new LockPair(_told.Add));

    /// <summary>Runs it with each node as the master of the name that is meant where a line has none.</summary>
    public static void Check(string script)
    {
        foreach (var name in new[] { "x", "y" })
        {
            var run = new LockScript(name);
            foreach (var line in script.Split('\n', StringSplitOptions.TrimEntries))
            {
                var request = line.Split(" -> ")[0];
                var told = run.Do(request);
                Assert.True(line == (told == "" ? request : $"{request} -> {told}"), $"'{line}', but: {told}");
            }
        }
    }

    private string Do(string request)
    {
        var words = request.TrimEnd(',').Split(' ');
        var (client, node) = (request[0], (request[0] - 'a') % 2);
        if (words is ["locks"]) return $"{_pair.Locks}";
        if (words is ["view"]) _pair.ChangeView();
        else if (words is ["lose"]) _pair.Lose();
        else if (words is ["rest"]) _pair.Rest();
        else if (words[1] == "crash") _pair.Crash(node);
        else if (words[1] == "end") _pair.Ask(node, new CallEnded(new ClientCall(client, _taken[words[0]])));
        else if (words[1] == "die")
            for (var call = 1; call < _callers.Count; call++)
                _pair.Ask(node, new CallEnded(new ClientCall(client, (ulong)call), HasDied: true));
        else
        {
            var call = new ClientCall(client, (ulong)_callers.Count);
            _callers.Add(words[0]);
            if (words[1] is "take" or "open" or "join") _taken[words[0]] = call.Number;
            _pair.Ask(node, RequestOf(words) with { Call = call });
        }

        if (request.EndsWith(',')) return "";
        _pair.Deliver();
        var told = _told.OrderBy(CallerOf).Select(each => $"{CallerOf(each)} {TextOf(each.Answer)}").ToArray();
        _told.Clear();
        return string.Join(", ", told);
    }

    private string CallerOf(Answered answered) => _callers[(int)answered.Call.Number];

    private ClientRequest RequestOf(string[] words)
    {
        string? Get(string key) => words.FirstOrDefault(word => word.StartsWith($"{key}="))?[(key.Length + 1)..];
        var mode = (LockMode)words.Max(word => Array.IndexOf(Modes, word));
        var flags = (uint)words.Sum(word => Enum.TryParse<LockFlags>(word, out var flag) ? (int)flag : 0);
        var timeout = TimeSpan.FromTicks(words.Contains("try") ? 0 : -1);
        var (own, parent) = (_taken.GetValueOrDefault(words[0]), _taken.GetValueOrDefault(Get("in") ?? ""));
        var (name, text) = (Get("name") ?? _name, words[0][..1]);
        var range = Get("range") is { } ends ? new LockRange(ends[0], ends[^1], text[0]) : null;
        var rules = new LockspaceRules(
            int.Parse(Get("length") ?? "64"), words.Contains("fair"), words.Contains("restricted"),
            [.. (Get("masters") ?? "").Select(NodeOf)]);
        return words[1] switch
        {
            "take" => new TakeLock(name, mode, timeout, text, "", flags, parent, range)
            {
                Signal = ulong.Parse(Get("signal") ?? "0"),
            },
            "to" => new ConvertLock(own, mode, timeout, LockUser.ValueOf(Get("value")), flags),
            "cancel" => new CancelLock(own, words.Contains("deadlock")),
            "release" => new ReleaseLock(own, Enum.Parse<ReleaseScope>(words[2])),
            "open" => new OpenLockspace(name, rules, words.Contains("new"), false, text),
            "join" => new OpenLockspace(name, null, false, words.Contains("administrator"), text),
            "purge" => new PurgeLocks(
                parent, Get("name") ?? "", Get("on") is [var on] ? NodeOf(on) : "", Get("of") ?? ""),
            "masters" => new ListLocks("", null),
            _ => throw new ArgumentException($"no such verb: {words[1]}"),
        };
    }

    private static string NodeOf(char digit) =>
        digit is '0' or '1' ? LockPair.Configuration.NameOf(new NodeId((byte)(digit - '0'))) : "nowhere";

    private static string TextOf(ClientAnswer answer) => answer switch
    {
        LockTold { Outcome: LockOutcome.Granted } told => Modes[(int)told.Mode] + (told.WasDemoted ? " demoted" : "")
            + (told.Value.Text is ['v', ..] ? $" {told.Value.Text}{(told.Value.IsStale ? " stale" : "")}" : ""),
        LockTold { Outcome: LockOutcome.Wanted } told => $"blocks {Modes[(int)told.Mode]} {told.Signal:#}".Trim(),
        LockTold told => $"{told.Outcome}",
        LocksPurged purged => $"purged {purged.Count}",
        _ => string.Concat(((LocksListed)answer).Locks.Select(each => each.Master == NodeOf('0') ? 0 : 1).Order()),
    };
}
