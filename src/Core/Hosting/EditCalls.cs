using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// Asks the environment for an edited copy of a cluster file, in memory. Core itself cannot read or write the file's
/// syntax.
/// </summary>
internal abstract record EditFile(long Id, Payload Content) : ConfigurationCall(Id);

/// <summary>Adds a node to the file.</summary>
internal sealed record EditInNode(long Id, Payload Content, NodeContact Node, string Zone, bool HasVote)
    : EditFile(Id, Content);

/// <summary>Gives one vote to a node that was added without it.</summary>
internal sealed record EditInVote(long Id, Payload Content, string Node) : EditFile(Id, Content);

/// <summary>Removes a node from the file.</summary>
internal sealed record EditOutNode(long Id, Payload Content, string Node) : EditFile(Id, Content);

/// <summary>Sets the key files that the file names.</summary>
/// <param name="PreviousKey">The file of the previous key; empty for none.</param>
internal sealed record EditKeys(long Id, Payload Content, string Key, string PreviousKey) : EditFile(Id, Content);

/// <summary>
/// Copies the modes that commands have set, such as <c>maintenance-mode</c>, from the running file. A mode that
/// <c>Content</c> names itself is left alone.
/// </summary>
internal sealed record KeepModes(long Id, Payload Content, Payload Running) : EditFile(Id, Content);

/// <summary>The reply to an <see cref="EditFile"/> request, with the edited file.</summary>
/// <param name="Error">Empty if the edit succeeded.</param>
internal sealed record FileEdited(long Id, Payload Content, string Error = "") : Reply(Id);
