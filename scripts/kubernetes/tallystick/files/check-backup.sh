# Keeps a member with an empty volume from beginning a new exchange beside the backup of an earlier one.
# Arguments: the member's directory, the backup's host, and the members' hosts.
set -euo pipefail
trap 'exit 143' TERM
folder=$1 backup=$2

# Prints a page of a host's metrics port. Fails unless the status is 200.
page() {
    local response
    # shellcheck disable=SC2016 # The inner shell expands them.
    response=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/9100" && printf "GET %s HTTP/1.0\r\n\r\n" "$1" >&3 && cat <&3' "$@" 2>/dev/null)
    [[ $response == HTTP/1.?\ 200* ]] && echo "$response"
}

# With this note, a node waits for a member that has the log, and copies it.
join_only() {
    (umask 077 && mkdir -p "$folder")
    echo "This node started empty, and has not caught up yet." >"$folder/started-empty.txt"
    sync "$folder"
    echo "This volume is empty, but $1. The node will wait for a member that has the log." \
        "If all members have lost their volumes, see 'A restore' in docs/operating/deployment.md."
    exit 0
}

[[ ! -s $folder/cluster/recording.log ]] || exit 0
while true; do
    if [[ $(page "$backup" /metrics) =~ $'\n'tallystick_backup_runs\ ([0-9]) ]]; then
        ((BASH_REMATCH[1] == 0)) || join_only "the shard has a backup"
        exit 0
    fi
    for member in "${@:3}"; do
        ! page "$member" /ready >/dev/null || join_only "$member is running"
    done
    echo "This volume is empty. Waiting for $backup to report whether the shard has a backup."
    sleep 3
done
