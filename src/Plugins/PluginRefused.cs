namespace Ocf.Plugins;

/// <summary>A plug-in was not loaded. The message says why.</summary>
public sealed class PluginRefused(string message) : Exception(message);
