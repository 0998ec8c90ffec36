package watcher

import (
	"testing"
	"time"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

func TestLongLine(t *testing.T) {
	t.Parallel()
	nomadtest.Bubble(t, func(t *testing.T, nomad *nomadtest.Cluster) {
		nomad.AddNodes(nil, "a", "b", "c")
		directory := &Directory{Address: nomad.Address}
		go directory.Run(t.Context())
		time.Sleep(time.Minute)

		nomad.RunJob("large", 50)
		time.Sleep(time.Minute)

		compare(t, nomad, directory)
		nomad.Call("GET", "/_emulator/requests/check?path=/v1/event/stream&count=1", nil, nil)
	})
}
