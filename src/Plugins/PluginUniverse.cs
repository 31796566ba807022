using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using Ocf.Hosting;

namespace Ocf.Plugins;

/// <summary>
/// Loads components from a folder of plug-ins (paper 4.8.1). For example, <c>quorum/weight.dll</c> in that folder is
/// the component <c>quorum: weight</c>. Instances of this class are isolated from each other, so an assembly that two
/// of them load exists twice.
/// </summary>
/// <remarks>
/// The garbage collector unloads an assembly after its last use. If there is no assembly, the native library
/// <c>quorum/weight.so</c> is loaded instead. All instances share it, and it stays loaded until the process ends.
/// </remarks>
/// <param name="folder">The absolute path of the plug-in folder.</param>
/// <param name="licenses">SPDX identifiers of the licences that are accepted; all if there are none.</param>
public sealed class PluginUniverse(string folder, IReadOnlyList<string> licenses)
{
    /// <summary>Loads the component. A refused assembly leaves nothing behind.</summary>
    /// <exception cref="PluginRefused">
    /// The plug-in does not exist, is not allowed here, or cannot be loaded.
    /// </exception>
    public IPlugin Load(string role, string name)
    {
        var pathWithoutExtension = Path.Combine(folder, ValidateName(role), ValidateName(name));
        var isAssembly = File.Exists($"{pathWithoutExtension}.dll");
        var path = isAssembly ? $"{pathWithoutExtension}.dll" : $"{pathWithoutExtension}.so";
        if (!File.Exists(path)) throw new PluginRefused($"there is no plug-in {pathWithoutExtension}.dll or {name}.so");
        try
        {
            var plugin = isAssembly ? LoadAssembly(path) : LoadNative(path);
            var kind = plugin.Kind;
            if (kind.Role != role || kind.Name != name) throw new PluginRefused($"{path} holds the component '{kind}'");
            return plugin;
        }
        catch (Exception fault) when (fault is not PluginRefused)
        {
            // Turn any exception from the plug-in's code into a refusal, so that the calling program keeps running.
            throw new PluginRefused($"{path} cannot be loaded: {(fault.InnerException ?? fault).Message}");
        }
    }

    private NativePlugin LoadNative(string path)
    {
        var plugin = new NativePlugin(path);
        CheckLicense(path, plugin.License);
        return plugin;
    }

    private void CheckLicense(string path, string license)
    {
        if (licenses.Count > 0 && !licenses.Contains(license))
            throw new PluginRefused(
                $"{path} is under the licence '{license}'; accepted are {string.Join(", ", licenses)}");
    }

    private IPlugin LoadAssembly(string path)
    {
        if (!RuntimeFeature.IsDynamicCodeSupported)
            throw new PluginRefused($"{path} needs the .NET tool Ocf.Tool; the native program loads only C plug-ins");
        var bytes = PluginFile.Read(path);
        var context = new AssemblyLoadContext(path, isCollectible: true);
        context.Resolving += (_, name) => ResolveTestbedAssembly(name, path);
        var assembly = context.LoadFromStream(new MemoryStream(bytes));
        var manifest = PluginManifest.Read(bytes)
            ?? throw new PluginRefused($"{path} is not a plug-in: it has no [assembly: Plugin]");
        if (manifest.Level != PluginAttribute.CurrentLevel)
            throw new PluginRefused(
                $"{path} was built for level {manifest.Level} of the plug-in interface, and this program has level "
                + $"{PluginAttribute.CurrentLevel}: build it anew");
        CheckLicense(path, manifest.License);
        var exportedType = FindType(manifest.Export, assembly, context)
            ?? throw new PluginRefused($"{path} exports '{manifest.Export}', which is no type");
        return Activator.CreateInstance(exportedType) as IPlugin
            ?? throw new PluginRefused($"{path} exports {exportedType}, which is not an IPlugin");
    }

    /// <summary>
    /// Finds the exported type by its name, which may also name another assembly. This must not be inlined into
    /// <see cref="LoadAssembly"/>: the compiler would put the captured assembly into the same closure as the load
    /// context's <c>Resolving</c> handler, and that reference would keep the plug-in from ever being unloaded.
    /// </summary>
    private static Type? FindType(string name, Assembly plugin, AssemblyLoadContext context) => Type.GetType(
        name, context.LoadFromAssemblyName,
        (namedAssembly, type, _) => (namedAssembly ?? plugin).GetType(type, throwOnError: true));

    /// <summary>
    /// Loads <c>Ocf.Scenarios</c> or <c>Ocf.Sim</c> from beside this program, and returns null for any other assembly.
    /// A plug-in that also contains code for test scenarios needs these libraries even when it runs on a real node, and
    /// the node's program does not reference them.
    /// </summary>
    private static Assembly? ResolveTestbedAssembly(AssemblyName name, string plugin)
    {
        if (name.Name is not ("Ocf.Scenarios" or "Ocf.Sim")) return null;
        var library = Path.Combine(AppContext.BaseDirectory, $"{name.Name}.dll");
        return File.Exists(library)
            ? AssemblyLoadContext.Default.LoadFromAssemblyPath(library)
            : throw new PluginRefused($"{Path.GetFileName(plugin)} needs {library}; install ocf-testbed beside ocf");
    }

    /// <summary>
    /// Returns the name if it is a path component that cannot escape the folder, and otherwise throws.
    /// </summary>
    private static string ValidateName(string name)
    {
        var isSafe = name.Length > 0 && name[0] != '.' && name.All(IsAllowedInName);
        if (!isSafe) throw new PluginRefused($"'{name}' cannot be the name of a plug-in");
        return name;
    }

    private static bool IsAllowedInName(char each) => char.IsAsciiLetterOrDigit(each) || "-_.".Contains(each);
}
