namespace Ocf.Scenarios;

/// <summary>Every verb of the language. A new one is a file, and its line here.</summary>
public static class StandardVerbs
{
    /// <summary>
    /// Pages list verbs in this order, and swarms draw from their faults in it: a new one in the middle changes what a
    /// seed draws.
    /// </summary>
    public static VerbList All { get; } = new(
        Partition.Word,
        Drop.Word,
        Unplug.Word,
        LoseRoute.Word,
        Flap.Word,
        ChangeLink.Word,
        Heal.Word,
        Crash.Word,
        PowerOff.Word,
        PowerOn.Word,
        Kill.Word,
        Pause.Word,
        Suspend.Word,
        Slow.Word,
        Restart.Word,
        Standby.Word,
        Unstandby.Word,
        Move.Word,
        Unmove.Word,
        Maintenance.Word,
        LockNode.Word,
        Unmanage.Word,
        Grant.Word,
        Config.Word,
        Upgrade.Word,
        ClockDrift.Word,
        ClockJump.Word,
        ClockFreeze.Word,
        DiskFault.Word,
        FailDevice.Word,
        FailResource.Word,
        Rolling.Word,
        Wait.Word,
        Chaos.Word,
        Stop.Word,
        Attribute.Word,
        Reconfigure.Word,
        FailNetwork.Word,
        Ban.Word,
        Manage.Word,
        Unmaintenance.Word,
        UnlockNode.Word,
        LeaveCluster.Word,
        Revoke.Word,
        FenceByOperator.Word,
        FenceConfirm.Word,
        HealthReport.Word,
        MaintenanceMode.Word,
        ClusterStop.Word,
        EditCluster.Word,
        KillClient.Word);
}
