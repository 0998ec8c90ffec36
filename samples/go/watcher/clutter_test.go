package watcher

import (
	"testing"
	"time"

	"nomad.example/drainer/nomadtest"
)

func TestUntidyCluster(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t)
	nomad.AddNodes(nil, "a", "b")
	nomad.RunJob("web", 1)
	nomad.AddClutter("default", "default", nomadtest.ClutterOtherNamespace, nomadtest.ClutterPurgedNode)
	directory := start(t, nomad)
	runFor(nomad, time.Minute)

	nomad.RunJob("api", 1)
	runFor(nomad, time.Minute)

	compare(t, nomad, directory)
}
