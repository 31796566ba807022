using System.Runtime.CompilerServices;

// The two worlds implement ports that are no part of the public interface.
[assembly: InternalsVisibleTo("Ocf.Real")]
[assembly: InternalsVisibleTo("Ocf.Sim")]
