using System.Runtime.InteropServices;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Plugins;

/// <summary>
/// Loads a C plug-in that implements <c>ocf/plugin.h</c>, and adapts it as a quorum tie-breaker (paper 4.8.1).
/// </summary>
internal sealed unsafe class NativePlugin : IPlugin, ITieBreaker
{
    private const uint AbiVersion = 1;
    private const string EntryPoint = "ocf_plugin_describe";

    private readonly delegate* unmanaged<ulong, ulong, int> _breakTie;

    public NativePlugin(string path)
    {
        if (!NativeLibrary.TryGetExport(SharedObject.Load(path), EntryPoint, out var describe))
            throw new PluginRefused($"{path} is not a plug-in: it must define {EntryPoint}() of <ocf/plugin.h>");
        var description = ((delegate* unmanaged<uint, Description*>)describe)(AbiVersion);
        if (description is null)
            throw new PluginRefused($"{path} refuses this program, which has plug-in ABI {AbiVersion}");
        if (description->Version != AbiVersion)
            throw new PluginRefused(
                $"{path} was built for plug-in ABI {description->Version}, and this program has ABI {AbiVersion}: "
                + $"build it with "
                + "the <ocf/plugin.h> of this release");
        if (Marshal.PtrToStringUTF8(description->Name) is not { } name
            || Marshal.PtrToStringUTF8(description->License) is not { } license
            || description->BreakTie == 0)
            throw new PluginRefused($"{path} must set name, license and break_tie in its struct ocf_plugin");
        _breakTie = (delegate* unmanaged<ulong, ulong, int>)description->BreakTie;
        Kind = NodeQuorum.With(name, this);
        License = license;
    }

    public ComponentKind Kind { get; }

    public string License { get; }

    /// <summary>Asks the plug-in whether nodes with exactly half of the votes should get quorum.</summary>
    public QuorumAnswer Decide(NodeSet half, NodeSet others) => _breakTie(half.Bits, others.Bits) switch
    {
        < 0 => QuorumAnswer.No,
        0 => QuorumAnswer.Tie,
        > 0 => QuorumAnswer.Yes,
    };

    /// <summary><c>struct ocf_plugin</c>.</summary>
    private readonly record struct Description(uint Version, nint Name, nint License, nint BreakTie);
}
