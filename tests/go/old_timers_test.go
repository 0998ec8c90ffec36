//go:build !go1.27

package bubbles

import "testing"

// Go 1.27 has only the new timers, and ends a program that asks for the old ones.
func TestTimersOfAnOldGoMod(t *testing.T) {
	expectRefusal(t, `cannot begin.*go\.mod.*//go:debug asynctimerchan=0`, "env", "GODEBUG=asynctimerchan=1")
}
