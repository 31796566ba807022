namespace Ocf.Sim;

/// <summary>Thrown by a search to abort a run that can show nothing new.</summary>
internal sealed class RedundantRunException : Exception;
