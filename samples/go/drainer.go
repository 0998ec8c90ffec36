// Package drainer retires nodes of a Nomad cluster one at a time, with a cooldown between them. Standard library only.
//
// It stops with an error if a drain is cancelled, or a busy node is down. It does not check that the other nodes have
// capacity for the allocations. Its requests and waits have no timeout, so give it a context with a deadline.
// It can terminate a busy machine whose node is down, because Nomad eventually garbage collects the lost allocations.
// With ACLs, the token needs read-job in every namespace. Otherwise, Nomad hides allocations, and a busy node looks empty.
package drainer

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"time"
)

// Drainer drains nodes, ends their machines, and purges them.
type Drainer struct {
	Nomad    Nomad
	Deadline time.Duration
	Cooldown time.Duration
	// EndMachine ends the machine of the node with an ID, as a cloud does. It can return before the machine is off.
	EndMachine func(context.Context, string) error
	// Sleep waits for the cooldown, and before a retry. A test sets it to a sleep on the cluster's clock.
	Sleep func(context.Context, time.Duration) error
}

// New returns a drainer with a deadline of an hour, and a cooldown of five minutes in real time.
func New(nomad Nomad, endMachine func(context.Context, string) error) *Drainer {
	return &Drainer{Nomad: nomad, Deadline: time.Hour, Cooldown: 5 * time.Minute, EndMachine: endMachine, Sleep: sleep}
}

// RetireClass retires the nodes of a class until none is left, also those that join in the meantime.
func (d *Drainer) RetireClass(ctx context.Context, class string) error {
	d.Nomad.sleep = d.Sleep
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	found := make(chan string, 1000)
	var watchError error
	go func() {
		defer close(found)
		watchError = d.watch(ctx, class, found)
	}()

	for id := range found {
		// The first node waits, too, because an earlier start can have crashed during its cooldown.
		if err := d.Sleep(ctx, d.Cooldown); err != nil {
			return err
		}
		if err := d.retire(ctx, id); err != nil {
			return err
		}
	}
	return watchError
}

// watch sends the ID of each node of the class once, and returns when no node is left.
func (d *Drainer) watch(ctx context.Context, class string, found chan<- string) error {
	seen := map[string]bool{}
	query := url.Values{"filter": {fmt.Sprintf("NodeClass == %q", class)}}
	_, err := follow(ctx, d.Nomad, "/v1/nodes", query, func(nodes []struct{ ID string }) bool {
		for _, node := range nodes {
			if !seen[node.ID] {
				seen[node.ID] = true
				select {
				case found <- node.ID:
				case <-ctx.Done():
				}
			}
		}
		return len(nodes) == 0
	})
	return err
}

func (d *Drainer) retire(ctx context.Context, id string) error {
	path := "/v1/node/" + id
	drain := map[string]any{"DrainSpec": map[string]any{"Deadline": d.Deadline}}
	if _, err := d.Nomad.send(ctx, "POST", path+"/drain", drain, nil); err != nil {
		return err
	}
	drained, err := follow(ctx, d.Nomad, path, url.Values{}, isDrained)
	if err != nil {
		return err
	}
	if drained.LastDrain.Status != "complete" {
		return fmt.Errorf("the drain of the node %s was cancelled", id)
	}
	// A drain that reaches its deadline ends while tasks still stop.
	left, err := follow(ctx, d.Nomad, path+"/allocations", url.Values{}, hasNoWork)
	if err != nil {
		return err
	}
	if hasWork(left, "lost") || hasWork(left, "unknown") {
		return fmt.Errorf("the cluster has lost contact with the node %s, whose tasks may still run", id)
	}
	if err := d.EndMachine(ctx, id); err != nil {
		return err
	}
	// A node whose agent still runs would register again. Even a finished job can keep a dead node disconnected.
	if _, err := follow(ctx, d.Nomad, path, url.Values{}, isUnreachable); err != nil {
		return err
	}
	// A purge whose response was lost has removed the node.
	if _, err := d.Nomad.send(ctx, "POST", path+"/purge", nil, nil); !errors.Is(err, errNoNode) {
		return err
	}
	return nil
}

type nodeState struct {
	Status        string
	DrainStrategy *struct{}
	LastDrain     struct{ Status string }
}

func isDrained(node nodeState) bool {
	return node.DrainStrategy == nil
}

func isUnreachable(node nodeState) bool {
	return node.Status == "down" || node.Status == "disconnected"
}

type allocation struct {
	ClientStatus string
	Job          struct{ Type string }
}

func hasNoWork(allocations []allocation) bool {
	return !hasWork(allocations, "pending") && !hasWork(allocations, "running")
}

// hasWork leaves out system jobs, which can stay on a drained node for ever.
func hasWork(allocations []allocation, status string) bool {
	for _, one := range allocations {
		if one.ClientStatus == status && (one.Job.Type == "service" || one.Job.Type == "batch") {
			return true
		}
	}
	return false
}

func sleep(ctx context.Context, duration time.Duration) error {
	timer := time.NewTimer(duration)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
