//go:build go1.25

// The module's go.mod names an older Go, whose timers a bubble cannot use.
//go:debug asynctimerchan=0

package drainer

import (
	"context"
	"testing"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

// Only a sweep crashes the drainer: go test -c, and then nomadnodes exec --sweep -- ./drainer.test -test.run Crash
func TestCooldownSurvivesACrash(t *testing.T) {
	t.Parallel()
	nomadtest.Bubble(t, func(t *testing.T, nomad *nomadtest.Cluster) {
		nomad.AddNodes(old, "old-1", "old-2", "old-3")
		nomad.RunJob("web", 2)
		nomad.AddNodes(nil, "new-1")

		<-nomad.StartService(func(ctx context.Context, address string) error {
			return New(Nomad{Address: address}, nomad.TerminateByService).RetireClass(ctx, "old")
		})

		checkThreeRetirements(t, nomad)
	})
}
