package watcher

import (
	"testing"
	"time"

	"nomad.example/drainer/nomadtest"
)

func TestLongLine(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t)
	nomad.AddNodes(nil, "a", "b", "c")
	directory := start(t, nomad)
	runFor(nomad, time.Minute)

	nomad.RunJob("large", 50)
	runFor(nomad, time.Minute)

	compare(t, nomad, directory)
	nomad.Call("GET", "/_emulator/requests/check?path=/v1/event/stream&count=1", nil, nil)
}
