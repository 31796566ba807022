#!/bin/sh
# monitor.sh OCF: runs a node and its monitor in the current folder, and prints what each route serves over TLS.
set -eu
umask 077
cat > cluster.yaml << END
name: native
key-file: key
nodes: {only: {address: 127.66.$(($$ / 250 % 250)).$(($$ % 250 + 1))}}
properties: {fencing-enabled: false}
END
"$1" node keygen key
openssl rand -hex 32 > token
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=monitor \
    -addext subjectAltName=IP:127.0.0.1 -keyout tls.key -out tls.crt
mkfifo address
"$1" node run --no-realtime --config cluster.yaml --node only --data data --socket "$PWD/socket" > node.log 2>&1 &
node=$!
"$1" monitor --socket socket --state-dir state --listen 127.0.0.1:0 --tls-cert tls.crt --tls-key tls.key \
    --token-file token > address &
monitor=$!
trap 'kill $monitor $node 2> /dev/null || :; wait' EXIT
read -r _ _ url < address
get() {
    curl --silent --fail --no-buffer --max-time 300 --retry 300 --retry-delay 1 --cacert tls.crt \
        --user "any:$(cat token)" "$url$1"
}
for route in health status metrics ''; do get "$route"; done
get 'events?after=0' | { grep -m 1 '^data:'; kill $monitor; }
wait $monitor
