#!/bin/sh
# pill.sh OCF CLUSTER DOTNET SENTENCE: a healthy node reads on a shared disk that it is to end, and resets its machine.
export PATH=/usr/sbin:/usr/bin:/sbin:/bin DOTNET_ROOT="$3" DOTNET_TieredPGO=0
"$1" node run --config "$2" --node alice --data /run/alice --socket /run/alice.sock 2> /run/log &
until grep -q 'has quorum' /run/log; do sleep 1; done
sleep 8
cat /run/log
echo "the node goes on while nothing is written"
dd if="$4" of=/dev/ram0 bs=4096 skip=1 seek=1 conv=notrunc,fsync 2> /dev/null
sleep 60
echo "nothing has reset the machine"
