using System.Collections.Concurrent;
using System.Text;
using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>The file in the data directory that lists the agents which have asked for unfencing, one a line.</summary>
internal sealed class UnfencingAgents(string directory)
{
    // Static, because a node whose disk is full would otherwise restart again and again on learning of the same agent.
    private static readonly ConcurrentDictionary<string, bool> Learned = new();

    private readonly string _path = Path.Combine(directory, "unfencing-agents");

    /// <inheritdoc cref="UnfencingLearned"/>
    public static void Learn(string agent) => Learned[agent] = true;

    public static bool IsLearned(string agent) => Learned.ContainsKey(agent);

    /// <exception cref="StoreFault">The file is there, and cannot be read.</exception>
    public string[] Read()
    {
        try
        {
            return File.Exists(_path) ? File.ReadAllLines(_path) : [];
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new StoreFault($"{_path}: cannot be read ({fault.Message}); see that it is a file of this user");
        }
    }

    /// <returns>Why it cannot be written; null if it is.</returns>
    public string? Save(ClusterConfiguration running)
    {
        string[] agents = [.. AgentScopes.ToRemember(running)];
        try
        {
            if (!agents.SequenceEqual(Read()))
                DurableFile.Replace(_path, Encoding.UTF8.GetBytes(string.Concat(agents.Select(each => each + "\n"))));
            return null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or StoreFault)
        {
            return $"{_path} cannot be written, so the next start needs the fence agents' meta-data: {fault.Message}";
        }
    }
}
