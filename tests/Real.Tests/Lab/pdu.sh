#!/bin/sh
# pdu.sh FOLDER -g|-n|-s OID [TYPE VALUE]: the outlets of a rack PDU (PowerNet-MIB), for the directive "pass" of snmpd.
# FOLDER has a file for each outlet, named by its number: 1 is on, 2 is off. FOLDER/../feed is called after a change.
folder=$1 wanted=$3 root=.1.3.6.1.4.1.318.1.1.12.3
if [ "$2" = -s ]; then
    echo "$5" > "$folder/.new" && mv "$folder/.new" "$folder/${3##*.}"
    exec "$folder/../feed" "${3##*.}"
fi
objects=$(cd "$folder" && for column in 3.1.1.4 5.1.1.2 5.1.1.4; do printf "$root.$column.%s\n" *; done)
if [ "$2" = -n ]; then wanted=$(printf '%s\n' "$objects" "$3" | sort -Vu | grep -Fx -A 1 -- "$3" | sed -n 2p); fi
echo "$objects" | grep -Fx -- "$wanted" || exit 0
case $wanted in
    *.5.1.1.2.*) printf 'string\noutlet%s\n' "${wanted##*.}" ;;
    *) echo integer && cat "$folder/${wanted##*.}" ;;
esac
