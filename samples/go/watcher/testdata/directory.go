// Package watcher follows the running allocations of a cluster.
// If a connection dies silently, its view can be ten minutes old.
package watcher

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"time"
)

type Allocation struct{ ID, Namespace, Name, ClientStatus string }

// Directory has a view of the running allocations, as a service discovery does.
type Directory struct {
	Address string

	lock  sync.Mutex
	view  map[string]Allocation
	index uint64
}

// Run works until its context ends.
func (d *Directory) Run(ctx context.Context) {
	for {
		if err := d.follow(ctx); ctx.Err() == nil {
			log.Printf("The directory will connect again: %v", err)
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(5 * time.Second):
		}
	}
}

// Running returns the running allocations, in any order.
func (d *Directory) Running() (running []Allocation) {
	d.lock.Lock()
	defer d.lock.Unlock()
	for _, allocation := range d.view {
		running = append(running, allocation)
	}
	return running
}

func (d *Directory) follow(ctx context.Context) error {
	// A dead connection can stay open, so each stream ends after ten minutes.
	ctx, cancel := context.WithTimeout(ctx, 10*time.Minute)
	defer cancel()
	if d.index == 0 {
		if err := d.list(ctx); err != nil {
			return err
		}
	}
	response, err := d.get(ctx, "/v1/event/stream", url.Values{"topic": {"Allocation"}, "index": {fmt.Sprint(d.index + 1)}})
	if err != nil {
		return err
	}
	defer response.Body.Close()
	lines := bufio.NewScanner(response.Body)
	for lines.Scan() {
		var line struct {
			Index  uint64
			Events []struct {
				Payload struct{ Allocation Allocation }
			}
		}
		if err := json.Unmarshal(lines.Bytes(), &line); err != nil {
			return err
		}
		// A stream can begin with earlier events, and an empty line has no index.
		if line.Index <= d.index {
			continue
		}
		d.lock.Lock()
		for _, event := range line.Events {
			store(d.view, event.Payload.Allocation)
		}
		d.index = line.Index
		d.lock.Unlock()
	}
	return fmt.Errorf("the stream has ended (error: %v)", lines.Err())
}

func (d *Directory) list(ctx context.Context) error {
	response, err := d.get(ctx, "/v1/allocations", url.Values{})
	if err != nil {
		return err
	}
	defer response.Body.Close()
	var allocations []Allocation
	if err := json.NewDecoder(response.Body).Decode(&allocations); err != nil {
		return err
	}
	d.lock.Lock()
	defer d.lock.Unlock()
	d.view = map[string]Allocation{}
	for _, allocation := range allocations {
		store(d.view, allocation)
	}
	d.index, err = strconv.ParseUint(response.Header.Get("X-Nomad-Index"), 10, 64)
	return err
}

func (d *Directory) get(ctx context.Context, path string, query url.Values) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, "GET", d.Address+path+"?"+query.Encode(), nil)
	if err != nil {
		return nil, err
	}
	response, err := http.DefaultClient.Do(request)
	if err == nil && response.StatusCode != http.StatusOK {
		response.Body.Close()
		return nil, errors.New(response.Status)
	}
	return response, err
}

func store(view map[string]Allocation, allocation Allocation) {
	if allocation.ClientStatus == "running" {
		view[allocation.ID] = allocation
	} else {
		delete(view, allocation.ID)
	}
}
