using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace Ocf.Plugins;

/// <summary>
/// The arguments of an assembly's <see cref="PluginAttribute"/>, read from its bytes. Reflection would load the
/// libraries of all its other attributes too, such as a test framework, which a node does not have.
/// </summary>
/// <param name="Export">The name of the type that implements the plug-in.</param>
internal sealed record PluginManifest(int Level, string License, string Export)
{
    /// <returns>Null if the assembly has no such attribute.</returns>
    public static PluginManifest? Read(byte[] assembly)
    {
        using var file = new PEReader(new MemoryStream(assembly));
        var metadata = file.GetMetadataReader();
        foreach (var handle in metadata.GetAssemblyDefinition().GetCustomAttributes())
        {
            var attribute = metadata.GetCustomAttribute(handle);
            if (GetAttributeTypeName(attribute, metadata) != typeof(PluginAttribute).FullName) continue;
            var value = metadata.GetBlobReader(attribute.Value);
            // Skip the two-byte prolog (ECMA-335, II.23.3). The constructor's arguments follow it in order.
            value.Offset = sizeof(ushort);
            return new(value.ReadInt32(), value.ReadSerializedString() ?? "", value.ReadSerializedString() ?? "");
        }

        return null;
    }

    /// <returns>The attribute's type name. Null for a generic type, or one that the assembly itself defines.</returns>
    private static string? GetAttributeTypeName(CustomAttribute attribute, MetadataReader metadata)
    {
        if (attribute.Constructor.Kind != HandleKind.MemberReference) return null;
        var parent = metadata.GetMemberReference((MemberReferenceHandle)attribute.Constructor).Parent;
        if (parent.Kind != HandleKind.TypeReference) return null;
        var type = metadata.GetTypeReference((TypeReferenceHandle)parent);
        return $"{metadata.GetString(type.Namespace)}.{metadata.GetString(type.Name)}";
    }
}
