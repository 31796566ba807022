using System.Reflection;
using System.Runtime.Loader;

namespace Ocf.Tests;

/// <summary>The simulator, and this tool's <see cref="Trial"/>, loaded once more around a mutated Core.</summary>
internal sealed class MutatedWorld : AssemblyLoadContext
{
    private readonly Assembly _core;
    private readonly FieldInfo _active;
    private readonly FieldInfo _left;
    private readonly bool[] _reached;
    private readonly Func<string, string, ulong, string> _trial;
    private readonly Func<string, string, ulong, int, Action, string> _search;
    private readonly Func<string[], string> _rehearse;

    public MutatedWorld(byte[] core)
    {
        _core = LoadFromStream(new MemoryStream(core));
        var mutation = Found(_core.GetType("Ocf.Kernel.Mutation"));
        _active = Found(mutation.GetField("Active"));
        _left = Found(mutation.GetField("Left"));
        _reached = (bool[])Found(Found(mutation.GetField("Reached")).GetValue(null));
        var here = LoadFromAssemblyPath(typeof(Trial).Assembly.Location);
        _trial = Load<Func<string, string, ulong, string>>(typeof(Trial), nameof(Trial.Text));
        _search = Load<Func<string, string, ulong, int, Action, string>>(typeof(SearchTrial), nameof(SearchTrial.Text));
        _rehearse = Load<Func<string[], string>>(typeof(RehearsedFixTests), nameof(RehearsedFixTests.Rehearse));

        T Load<T>(Type type, string method)
            where T : Delegate => Found(Found(here.GetType(type.FullName ?? "")).GetMethod(method)).CreateDelegate<T>();
    }

    /// <summary>Which mutants the last trials came to.</summary>
    public bool[] Reached => _reached;

    public Trial TrySeed(int mutant, long bound, string root, string file, ulong seed)
    {
        _active.SetValue(null, mutant);
        _left.SetValue(null, bound);
        return Trial.Parse(_trial(root, file, seed));
    }

    public SearchTrial Search(int mutant, long bound, string path, string strategy, ulong firstSeed, int mostRuns)
    {
        _active.SetValue(null, mutant);
        _left.SetValue(null, bound);
        return SearchTrial.Parse(_search(path, strategy, firstSeed, mostRuns, () => _left.SetValue(null, bound)));
    }

    /// <returns>What the program prints.</returns>
    public string Rehearse(int mutant, string[] arguments)
    {
        _active.SetValue(null, mutant);
        _left.SetValue(null, long.MaxValue);
        return _rehearse(arguments);
    }

    protected override Assembly? Load(AssemblyName assemblyName)
    {
        if (assemblyName.Name == "Ocf.Core") return _core;
        var path = Path.Combine(AppContext.BaseDirectory, assemblyName.Name + ".dll");
        return assemblyName.Name?.StartsWith("ocf", StringComparison.OrdinalIgnoreCase) == true
            ? LoadFromAssemblyPath(path)
            : null;
    }

    private static T Found<T>(T? part)
        where T : class => part ?? throw new InvalidOperationException("the mutated Core lacks its switch");
}
