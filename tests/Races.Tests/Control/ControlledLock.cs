namespace Ocf.Tests;

/// <summary>A <see cref="Lock"/>. With this type the statement <c>lock</c> takes a monitor, as Coyote needs.</summary>
internal sealed class ControlledLock
{
    public bool IsHeldByCurrentThread
    {
        get
        {
            try
            {
                return Monitor.IsEntered(this);
            }
            catch (SynchronizationLockException)
            {
                // Coyote's answer if no thread holds it.
                return false;
            }
        }
    }
}
