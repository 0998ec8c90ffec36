package watcher

import (
	"testing"
	"time"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

func TestUntidyCluster(t *testing.T) {
	t.Parallel()
	nomadtest.Bubble(t, func(t *testing.T, nomad *nomadtest.Cluster) {
		nomad.AddNodes(nil, "a", "b")
		nomad.RunJob("web", 1)
		nomad.AddClutter("default", "default", nomadtest.ClutterOtherNamespace, nomadtest.ClutterPurgedNode)
		directory := &Directory{Address: nomad.Address}
		go directory.Run(t.Context())
		time.Sleep(time.Minute)

		nomad.RunJob("api", 1)
		time.Sleep(time.Minute)

		compare(t, nomad, directory)
	})
}
