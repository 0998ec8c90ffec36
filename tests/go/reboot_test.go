package bubbles

import (
	"testing"
	"time"
)

func TestRebootChangesAnAttribute(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		ids := nomad.AddNodes(nil, "a", "b")
		upgrade := object{"JoinAfter": "90s", "ExtraAttributes": object{"kernel.version": "7.0"}}
		must(t, nomad.RebootByService(t.Context(), ids[0], upgrade))
		nomad.RebootByTest(ids[1], upgrade)
		for _, isBack := range []bool{false, true} {
			time.Sleep(time.Minute)
			for _, id := range ids {
				var node struct{ Attributes map[string]string }
				if nomad.Call("GET", "/v1/node/"+id, nil, &node); (node.Attributes["kernel.version"] == "7.0") != isBack {
					t.Errorf("The kernel is %s at %v.", node.Attributes["kernel.version"], time.Now())
				}
			}
		}
	})
}
