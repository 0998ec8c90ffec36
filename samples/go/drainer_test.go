package drainer

import (
	"context"
	"strings"
	"testing"
	"time"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

var old = nomadtest.Object{"NodeClass": "old"}

func newDrainer(nomad *nomadtest.Cluster) *Drainer {
	drainer := New(Nomad{Address: nomad.Address, Token: nomad.Token}, nomad.TerminateByService)
	drainer.Sleep = nomad.Sleep
	return drainer
}

func retireOld(drainer *Drainer) func(context.Context) error {
	return func(ctx context.Context) error { return drainer.RetireClass(ctx, "old") }
}

func drainStarts(nomad *nomadtest.Cluster) []time.Time {
	var history struct {
		Changes []struct {
			Name   string
			Change string
			Time   time.Time
		}
	}
	nomad.Call("GET", "/_emulator/history", nil, &history)
	var starts []time.Time
	last := ""
	for _, change := range history.Changes {
		// The retry after a lost response can drain the same node again.
		if change.Change == "drain-started" && change.Name != last {
			last = change.Name
			starts = append(starts, change.Time)
		}
	}
	return starts
}

func TestThreeNodesTakeTwoCooldowns(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t)
	nomad.AddNodes(old, "old-1", "old-2", "old-3")
	nomad.RunJob("web", 2)
	nomad.AddNodes(nil, "new-1")

	nomad.Run(retireOld(newDrainer(nomad)))

	checkThreeRetirements(t, nomad)
}

func checkThreeRetirements(t *testing.T, nomad *nomadtest.Cluster) {
	t.Helper()
	starts := drainStarts(nomad)
	if len(starts) != 3 || starts[1].Sub(starts[0]) < 5*time.Minute || starts[2].Sub(starts[1]) < 5*time.Minute {
		t.Errorf("drains began at %v, want three with five minutes between them", starts)
	}
	nomad.Check("drained-at-most?count=1")
	nomad.Check("run-at-least?job=web&count=1")
	nomad.Check("drained-without-force")
	nomad.Check("drained-before-removal")
}

func TestForcedDrainIsPurgedAfterItsAllocationsHaveEnded(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t)
	// A machine that ends too early has the hint ended-while-stopping, which fails the test.
	nomad.Allow("forced-drain")
	nomad.AddNodes(old, "old-1")
	nomad.RunJob("web", 2)
	drainer := newDrainer(nomad)
	drainer.Deadline = time.Minute

	nomad.Run(retireOld(drainer))

	nomad.Check("drained-before-removal")
}

func TestSystemJobIsNoWorkToWaitFor(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t)
	path := "/v1/node/" + nomad.AddNodes(old, "old-1")[0] + "/allocations"
	nomad.AddClutter("default", nomadtest.ClutterSystemJob)

	var allocations []allocation
	nomad.Call("GET", path, nil, &allocations)

	if len(allocations) == 0 || !hasNoWork(allocations) {
		t.Errorf("the node has %v, want only a system job, which is no work", allocations)
	}
}

func TestDrainerUsesItsToken(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t, nomadtest.Object{"Acl": true})
	nomad.AddNodes(old, "old-1")

	nomad.Run(retireOld(newDrainer(nomad)))

	nomad.Check("drained-before-removal")
}

func TestDrainerSurvivesALostResponse(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t)
	nomad.AddNodes(old, "old-1")
	nomad.Call("PUT", "/_emulator/faults", nomadtest.Object{"Path": "/v1/node/:id/purge", "AfterWrite": true, "Drop": true}, nil)

	nomad.Run(retireOld(newDrainer(nomad)))

	nomad.Call("GET", "/_emulator/requests/check?path=/v1/node/:id/purge&count=2", nil, nil)
}

func TestNodeIsPurgedAfterItsMachineIsOff(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t)
	nomad.AddNodes(old, "old-1")
	drainer := newDrainer(nomad)
	shutdown := make(chan error, 1)

	// An early purge has the hint purged-while-alive, which fails the test.
	nomad.Run(func(ctx context.Context) error {
		// A cloud accepts the call at once, and turns the machine off later.
		drainer.EndMachine = func(_ context.Context, id string) error {
			go func() {
				err := nomad.Sleep(ctx, 2*time.Minute)
				if err == nil {
					err = nomad.TerminateByService(ctx, id)
				}
				shutdown <- err
			}()
			return nil
		}
		if err := drainer.RetireClass(ctx, "old"); err != nil {
			return err
		}
		return <-shutdown
	})

	nomad.Check("drained-before-removal")
}

func TestNodeIsPurgedIfAFinishedJobKeepsItDisconnected(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t)
	node := nomad.AddNodes(old, "old-1")[0]
	task := nomadtest.Object{"Name": "t", "Driver": "docker", "Config": nomadtest.Object{"image": "report", "run_for": "1s"}}
	group := nomadtest.Object{"Name": "g", "Disconnect": nomadtest.Object{"LostAfter": time.Minute}, "Tasks": []nomadtest.Object{task}}
	nomad.RunJobWith("report", 1, nomadtest.Object{"Type": "batch", "TaskGroups": []nomadtest.Object{group}})
	nomad.Advance(time.Minute)

	nomad.Run(retireOld(newDrainer(nomad)))

	nomad.Check("in-order?changes=disconnected,removed&node=" + node)
	// A drainer that waits for the status down continues only after hours, when garbage collection has removed the job.
	nomad.Call("GET", "/v1/job/report", nil, nil)
}

func TestCancelledDrainStopsTheDrainer(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t)
	node := nomad.AddNodes(old, "old-1")[0]
	// No other node has capacity, so the drain lasts until the operator cancels it.
	nomad.RunJob("web", 2)
	drainer := newDrainer(nomad)

	var err error
	nomad.Run(func(ctx context.Context) error {
		cancelled := make(chan error, 1)
		go func() {
			err := nomad.Sleep(ctx, 10*time.Minute)
			if err == nil {
				err = nomad.Try(ctx, "POST", "/v1/node/"+node+"/drain", nomadtest.Object{"MarkEligible": true}, nil)
			}
			cancelled <- err
		}()
		err = drainer.RetireClass(ctx, "old")
		return <-cancelled
	})

	if err == nil || !strings.Contains(err.Error(), "was cancelled") {
		t.Errorf("the drainer returned %v, want an error about the cancelled drain", err)
	}
}

func TestBusyNodeThatIsDownStopsTheDrainer(t *testing.T) {
	t.Parallel()
	nomad := nomadtest.New(t)
	node := nomad.AddNodes(old, "old-1")[0]
	nomad.RunJob("web", 2)
	nomad.Call("PUT", "/_emulator/node/"+node+"/status", nomadtest.Object{"Status": "down"}, nil)
	drainer := newDrainer(nomad)

	var err error
	nomad.Run(func(ctx context.Context) error {
		err = drainer.RetireClass(ctx, "old")
		return nil
	})

	if err == nil || !strings.Contains(err.Error(), "may still run") {
		t.Errorf("the drainer returned %v, want an error about the lost allocations", err)
	}
}
