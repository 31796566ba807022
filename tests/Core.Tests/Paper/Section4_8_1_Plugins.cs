using System.Diagnostics;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.8.1: components come as plug-ins, from a folder for each part that they can play.</summary>
public sealed class Section4_8_1_Plugins : IDisposable
{
    private readonly SamplePlugins _plugins = new();

    [Fact]
    public void A_cluster_runs_a_component_from_an_assembly()
    {
        var kind = new PluginUniverse(_plugins.Folder, []).Load("quorum", "unanimous").Kind;
        var configuration = TestConfiguration.Of(3, new QuorumOptions()) with { Components = [kind] };
        var cluster = new MiniCluster(configuration).BootAll();
        cluster.RunSeconds(5);
        Assert.All(cluster.Nodes, node => Assert.True(Last(node).Quorate));
        cluster.Isolate(2);
        cluster.RunSeconds(10);
        Assert.All(cluster.Nodes, node => Assert.False(Last(node).Quorate));
    }

    [Fact]
    public void The_same_plugin_in_two_universes_is_two() => Assert.NotSame(
        new PluginUniverse(_plugins.Folder, []).Load("quorum", "unanimous").GetType().Assembly,
        new PluginUniverse(_plugins.Folder, []).Load("quorum", "unanimous").GetType().Assembly);

    [Fact]
    public void What_nothing_uses_any_more_is_unloaded()
    {
        var plugin = Forget();
        Assert.True(IsCollected(() => !plugin.IsAlive));
    }

    [Theory]
    [InlineData("quorum", "weight", "there is no plug-in ")]
    [InlineData("quorum", "../quorum/unanimous", "'../quorum/unanimous' cannot be the name of a plug-in")]
    [InlineData("..", "unanimous", "'..' cannot be the name of a plug-in")]
    [InlineData("fencing", "unanimous", "holds the component 'quorum: unanimous'")]
    [InlineData("quorum", "core", "it has no [assembly: Plugin]")]
    [InlineData("quorum", "text", "cannot be loaded: ")]
    public void What_is_no_such_plugin_is_refused_with_the_reason(string role, string name, string reason)
    {
        _plugins.Install("fencing", "unanimous", Path.Combine(_plugins.Folder, "quorum", "unanimous.dll"));
        File.WriteAllText(_plugins.Install("quorum", "text", typeof(Invariant).Assembly.Location), "no assembly");
        _plugins.Install("quorum", "core", typeof(Invariant).Assembly.Location);
        Assert.Contains(reason, Refusal(new PluginUniverse(_plugins.Folder, []), role, name));
    }

    [Fact]
    public void A_licence_that_is_not_accepted_is_refused_before_the_code_runs()
    {
        Install("faulty", PluginAttribute.CurrentLevel, typeof(FailsAtOnce));
        Assert.EndsWith(
            "is under the licence 'Apache-2.0'; accepted are MIT, ISC",
            Refusal(new PluginUniverse(_plugins.Folder, ["MIT", "ISC"]), "quorum", "faulty"));
        Assert.NotNull(new PluginUniverse(_plugins.Folder, ["MIT", "Apache-2.0"]).Load("quorum", "unanimous"));
    }

    [Theory]
    [InlineData(PluginAttribute.CurrentLevel - 1)]
    [InlineData(PluginAttribute.CurrentLevel + 1)]
    public void A_plugin_of_another_level_is_refused_before_the_code_runs(int level)
    {
        Install("faulty", level, typeof(FailsAtOnce));
        Assert.Contains(
            $"was built for level {level} of the plug-in interface",
            Refusal(new PluginUniverse(_plugins.Folder, []), "quorum", "faulty"));
    }

    [Theory]
    [InlineData(typeof(FailsAtOnce), "cannot be loaded: it fails at once")]
    [InlineData(typeof(object), "exports System.Object, which is not an IPlugin")]
    public void Nothing_stays_of_a_plugin_whose_export_fails(Type export, string reason)
    {
        var file = Install("faulty", PluginAttribute.CurrentLevel, export);
        var universe = new PluginUniverse(_plugins.Folder, []);
        Assert.EndsWith(reason, Refusal(universe, "quorum", "faulty"));
        Assert.True(IsCollected(() => !IsLoaded(file)));
        Assert.NotNull(universe.Load("quorum", "unanimous"));
    }

    [Fact]
    public void A_file_that_others_can_write_is_refused()
    {
        var file = Path.Combine(_plugins.Folder, "quorum", "unanimous.dll");
        Process.Start("chmod", ["o+w", file]).WaitForExit();
        Assert.Equal(
            $"other users can write to {file}; run: chmod go-w {file}",
            Refusal(new PluginUniverse(_plugins.Folder, []), "quorum", "unanimous"));
    }

    [Fact]
    public async Task A_pipe_is_refused_at_once()
    {
        var pipe = Path.Combine(_plugins.Folder, "quorum", "pipe.dll");
        await Process.Start("mkfifo", [pipe]).WaitForExitAsync();
        var refusal = Task.Run(() => Refusal(new PluginUniverse(_plugins.Folder, []), "quorum", "pipe"));
        Assert.Equal($"{pipe} is not a regular file", await refusal.WaitAsync(TimeSpan.FromMinutes(5)));
    }

    [Fact]
    [Needs(Need.Root)]
    public void A_file_of_another_user_is_refused()
    {
        var file = Path.Combine(_plugins.Folder, "quorum", "unanimous.dll");
        Process.Start("chown", ["12345", file]).WaitForExit();
        Assert.Equal(
            $"{file} belongs to user 12345; it must be root's or this process's",
            Refusal(new PluginUniverse(_plugins.Folder, []), "quorum", "unanimous"));
    }

    public void Dispose() => _plugins.Dispose();

    private static QuorumDecided Last(MiniNode node) => node.Raised.OfType<QuorumDecided>().Last();

    private static string Refusal(PluginUniverse universe, string role, string name) =>
        Assert.Throws<PluginRefused>(() => universe.Load(role, name)).Message;

    private static bool IsCollected(Func<bool> isGone)
    {
        for (var i = 0; i < 20 && !isGone(); i++)
        {
            GC.Collect();
            GC.WaitForPendingFinalizers();
        }

        return isGone();
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static bool IsLoaded(string file) => AssemblyLoadContext.All.Any(context => context.Name == file);

    /// <summary>Installs an assembly that has nothing but the attribute of a plug-in.</summary>
    private string Install(string name, int level, Type export)
    {
        var assembly = new PersistedAssemblyBuilder(new AssemblyName(name), typeof(object).Assembly);
        assembly.DefineDynamicModule(name);
        var attribute = typeof(PluginAttribute).GetConstructors().Single();
        assembly.SetCustomAttribute(new CustomAttributeBuilder(attribute, [level, "Apache-2.0", export]));
        var built = Path.Combine(_plugins.Folder, name);
        assembly.Save(built);
        return _plugins.Install("quorum", name, built);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference Forget()
    {
        var plugin = new PluginUniverse(_plugins.Folder, []).Load("quorum", "unanimous");
        var context = AssemblyLoadContext.GetLoadContext(plugin.GetType().Assembly);
        return new WeakReference(context, trackResurrection: true);
    }

    public sealed class FailsAtOnce : IPlugin
    {
        public ComponentKind Kind { get; } = Fail();

        private static ComponentKind Fail() => throw new InvalidOperationException("it fails at once");
    }
}
