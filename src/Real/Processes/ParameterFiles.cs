using System.Collections.Concurrent;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>The parameters of one call of an agent, with the contents of the files that they name.</summary>
/// <param name="Fault">Why a file cannot be used; null if all can.</param>
internal sealed record ResolvedParameters(
    IReadOnlyList<KeyValuePair<string, string>> All, IReadOnlyList<string> Secrets, string? Fault = null)
{
    /// <summary>The minimum length of a secret that is redacted. A shorter value would match unrelated text.</summary>
    public const int MinRedactedLength = 4;

    /// <summary>Removes the secrets from an agent's output, which ends up in the log and the status.</summary>
    public ChildResult Redact(ChildResult result) =>
        result with { Output = Redact(result.Output), Error = Redact(result.Error) };

    private string Redact(string text)
    {
        // Replace the longest first, because one secret may contain another.
        var secrets = Secrets.Select(PlainText.Clean)
            .Where(secret => secret.Length >= MinRedactedLength)
            .OrderByDescending(secret => secret.Length);
        foreach (var secret in secrets) text = text.Replace(secret, ParameterName.Redacted, StringComparison.Ordinal);
        return text;
    }
}

/// <summary>
/// Reads the parameters that come from files (<c>NAME@file</c>), for each call anew. A file that has become unusable
/// keeps its last value, because a stop that fails for lack of it would get the node fenced.
/// </summary>
internal sealed class ParameterFiles
{
    private const int MaxBytes = 64 << 10;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, string> _lastContentByPath = new();

    // At most one read per path is in progress, so that a hung file system blocks only one thread for it.
    private readonly Dictionary<string, Task<string>> _reads = [];

    /// <summary>Replaces each parameter that names a file by the file's content, and passes on the result.</summary>
    /// <param name="onResolved">Called at once if no file is named, else on another thread.</param>
    public void Resolve(IReadOnlyList<KeyValuePair<string, string>> parameters, Action<ResolvedParameters> onResolved)
    {
        if (!parameters.Any(each => ParameterName.IsFromFile(each.Key)))
            onResolved(new ResolvedParameters(parameters, Secrets: []));
        else _ = Task.Run(async () => onResolved(await ResolveAsync(parameters)));
    }

    /// <summary>Reads a parameter file, and returns its content without the final line break.</summary>
    /// <exception cref="IOException">The file cannot be a parameter.</exception>
    public static string Read(string path)
    {
        try
        {
            var file = new FileInfo(path);
            if (file.LinkTarget is not null && file.ResolveLinkTarget(true) is FileInfo target) file = target;
            if (!file.Exists) throw new IOException($"{path} is missing");
            // Pipes and devices have no length, and a read of them may never end.
            if (file.Length is 0 or > MaxBytes)
                throw new IOException($"{path} must be a regular file of 1 to {MaxBytes} bytes");
            var text = File.ReadAllText(path).TrimEnd('\r', '\n');
            return text.Contains('\0') ? throw new IOException($"{path} has a zero byte") : text;
        }
        catch (Exception fault) when (fault is UnauthorizedAccessException or ArgumentException)
        {
            throw new IOException($"{path} cannot be read by this user", fault);
        }
    }

    private async Task<ResolvedParameters> ResolveAsync(IReadOnlyList<KeyValuePair<string, string>> parameters)
    {
        var resolved = parameters.Where(each => !ParameterName.IsFromFile(each.Key)).ToList();
        var secrets = new List<string>();
        foreach (var (name, path) in parameters.Where(each => ParameterName.IsFromFile(each.Key)))
        {
            try
            {
                _lastContentByPath[path] = await BeginRead(path).WaitAsync(Timeout);
            }
            catch (Exception fault) when (fault is IOException or TimeoutException)
            {
                if (!_lastContentByPath.ContainsKey(path))
                    return new ResolvedParameters(All: [], Secrets: [], $"{name}: {fault.Message}");
            }

            secrets.Add(_lastContentByPath[path]);
            resolved.Add(new(ParameterName.ForAgent(name), secrets[^1]));
        }

        return new ResolvedParameters(resolved, secrets);
    }

    private Task<string> BeginRead(string path)
    {
        lock (_reads)
        {
            if (_reads.GetValueOrDefault(path) is { IsCompleted: false } pending) return pending;
            var read = Task.Run(() => Read(path));
            _reads[path] = read;
            return read;
        }
    }
}
