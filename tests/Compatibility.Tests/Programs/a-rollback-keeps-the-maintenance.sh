# Without OCF_COMPAT a rollback leaves on what a command has switched on, and says so.
ocf property set batch-limit=5
ocf property set maintenance-mode=true
ocf config rollback 1 | grep 'maintenance-mode stays as a command has set it'
ocf property list | grep 'maintenance-mode=true'
echo 'it works'
