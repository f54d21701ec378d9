source "$HERE/etcd-cluster.sh"

# The election loop is in a fold above "In production", and needs one more import.
loop=$(sed -n '/^func Lead(/,/^```$/p' "$LESSON_FILE" | sed '$d')
[ -n "$loop" ] || fail 'the lesson has no election loop'
sed -i '1a import "time"' 1.go
echo "$loop" >>1.go

quorum_test etcd-lock.quorum_test.go
