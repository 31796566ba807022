# Three results that 0.4.0 has changed. The caller sets OCF_COMPAT, which 0.3.0 ignores.
ocf resource create fs ocf:heartbeat:Dummy "state=$PWD/fs"
ocf resource create web ocf:heartbeat:Dummy "state=$PWD/web"
ocf constraint add order fs 'then' web
for resource in web fs; do ocf resource disable $resource; done
ocf resource enable web | grep 'done, but'
ocf resource enable fs
ocf wait 'running(web)'

timeout 50 ocf lock run job -- sh -c 'tail -f /dev/null > /dev/null 2>&1 &'

ocf property set maintenance-mode=true
ocf config rollback 3
ocf property list | grep 'maintenance-mode=false'
echo 'it works'
