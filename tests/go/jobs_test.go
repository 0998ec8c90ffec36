package bubbles

import (
	"testing"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

func TestJobRunsWithItsFields(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		nomad.AddNodes(object{"NodePool": "web"}, "a")
		nomad.RunJobWith("shop", 2, object{"NodePool": "web", "Migrate": object{"MaxParallel": 2}, "priority": 70})
		nomad.Check("run-at-least?job=shop&count=2")
	})
}

func TestJobIsNotTakenForItsNamesake(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		nomad.AddNodes(nil, "a")
		nomad.Call("PUT", "/v1/namespace/team", object{"Name": "team"}, nil)
		group := object{"Name": "g", "Tasks": []object{{"Name": "t", "Driver": "docker"}}}
		waiting := object{"ID": "shop", "Datacenters": []string{"elsewhere"}, "TaskGroups": []object{group}}
		nomad.Call("PUT", "/v1/jobs", object{"Job": waiting}, nil)
		nomad.RunJobWith("shop", 1, object{"Namespace": "team"})
	})
}

func TestJobWithoutANodeInItsPool(t *testing.T) {
	expectLog(t, failsTheTest, `team/other: 0 of 1 placed`, func(t *testing.T) {
		nomad := nomadtest.New(t)
		nomad.AddNodes(nil, "a")
		nomad.Call("PUT", "/v1/namespace/team", object{"Name": "team"}, nil)
		addPool(nomad, "empty")
		nomad.RunJobWith("shop", 1, object{"ID": "other", "Namespace": "team", "NodePool": "empty"})
	})
}

func TestJobWithAnUnknownField(t *testing.T) {
	expectLog(t, failsTheTest, `A job has no field Pool\.`, func(t *testing.T) {
		nomad := nomadtest.New(t)
		nomad.AddNodes(nil, "a")
		nomad.RunJobWith("shop", 1, object{"Pool": "web"})
	})
}
