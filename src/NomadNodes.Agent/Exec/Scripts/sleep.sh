#!/bin/sh
# The sleep of nomadnodes exec --script. It waits on the cluster's clock, and leaves all other cases to the system's sleep.
folder='@FOLDER@'
server='@SERVER@'
usual() { exec '@USUAL@' "$@" 3>&- 4<&-; }

for argument; do
    case $argument in '' | *[!0-9.eE+smhd-]*) usual "$@" ;; esac
done

{ kill -0 "$server" && command -p mkfifo "$folder/$$"; } 2>/dev/null || usual "$@"

# Descriptor 3 keeps the pipe open until the server has opened it. After that, the end of the server ends the loop.
exec 3<>"$folder/$$"
exec 4<"$folder/$$"
echo "$$ $*" >>"$folder/calls"
while read -r line <&4; do
    exec 3>&-
    if [ "$line" = over ]; then exit 0; fi
done

usual "$@"
