package watcher

import (
	"testing"
	"time"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

func TestStreamGetsNoResponse(t *testing.T) {
	t.Parallel()
	nomadtest.Bubble(t, func(t *testing.T, nomad *nomadtest.Cluster) {
		nomad.AddNodes(nil, "a")
		nomad.Call("POST", "/_emulator/faults", nomadtest.Object{"Path": "/v1/event/stream", "Delay": "24h", "Count": 1}, nil)
		directory := &Directory{Address: nomad.Address}
		go directory.Run(t.Context())
		time.Sleep(time.Minute)

		nomad.RunJob("web", 1)
		time.Sleep(10 * time.Minute)

		compare(t, nomad, directory)
		nomad.Call("GET", "/_emulator/faults/check", nil, nil)
	})
}
