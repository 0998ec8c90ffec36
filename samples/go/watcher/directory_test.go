package watcher

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

func TestFollowsTheCluster(t *testing.T) {
	t.Parallel()
	nomadtest.Bubble(t, func(t *testing.T, nomad *nomadtest.Cluster) {
		nomad.AddNodes(nil, "a", "b")
		nomad.RunJob("web", 1)
		nomad.RunJob("old", 1)
		directory := &Directory{Address: nomad.Address}
		go directory.Run(t.Context())
		time.Sleep(2 * time.Minute)

		nomad.Call("DELETE", "/v1/job/old", nil, nil)
		nomad.RunJob("api", 1)
		time.Sleep(2 * time.Minute)

		compare(t, nomad, directory)
	})
}

func compare(t *testing.T, nomad *nomadtest.Cluster, directory *Directory) {
	t.Helper()
	synctest.Wait()
	var running []Allocation
	nomad.Call("GET", "/v1/allocations?namespace=*&filter=ClientStatus==running", nil, &running)
	if got, want := names(directory.Running()), names(running); !slices.Equal(got, want) {
		t.Errorf("The directory has %v, and the cluster has %v.", got, want)
	}
}

func names(allocations []Allocation) (sorted []string) {
	for _, allocation := range allocations {
		sorted = append(sorted, allocation.Namespace+"/"+allocation.Name)
	}
	slices.Sort(sorted)
	return sorted
}
