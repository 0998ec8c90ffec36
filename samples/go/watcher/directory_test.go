package watcher

import (
	"context"
	"reflect"
	"sort"
	"testing"
	"time"

	"nomad.example/drainer/nomadtest"
)

func TestFollowsTheCluster(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t)
	nomad.AddNodes(nil, "a", "b")
	nomad.RunJob("web", 1)
	nomad.RunJob("old", 1)
	directory := start(t, nomad)
	runFor(nomad, 2*time.Minute)

	nomad.Call("DELETE", "/v1/job/old", nil, nil)
	nomad.RunJob("api", 1)
	runFor(nomad, 2*time.Minute)

	compare(t, nomad, directory)
}

// start runs the service until the test ends.
func start(t *testing.T, nomad *nomadtest.Cluster) *Directory {
	directory := &Directory{Address: nomad.Address, Sleep: nomad.Sleep}
	nomad.WaitForThreads = true
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if err := directory.Run(ctx); ctx.Err() == nil {
			t.Errorf("The service has ended: %v", err)
		}
	}()
	t.Cleanup(func() { cancel(); <-ended })
	return directory
}

// runFor lets the service work for a span of the cluster's time.
func runFor(nomad *nomadtest.Cluster, span time.Duration) {
	nomad.Run(func(ctx context.Context) error { return nomad.Sleep(ctx, span) })
}

func compare(t *testing.T, nomad *nomadtest.Cluster, directory *Directory) {
	t.Helper()
	var running []Allocation
	nomad.Call("GET", "/v1/allocations?namespace=*&filter=ClientStatus==running", nil, &running)
	if got, want := names(directory.Running()), names(running); !reflect.DeepEqual(got, want) {
		t.Errorf("The directory has %v, and the cluster has %v.", got, want)
	}
}

func names(allocations []Allocation) (sorted []string) {
	for _, allocation := range allocations {
		sorted = append(sorted, allocation.Namespace+"/"+allocation.Name)
	}
	sort.Strings(sorted)
	return sorted
}
