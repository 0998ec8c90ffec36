// Package poller has the test that NomadNodes.Benchmarks measures in Go.
package poller

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"testing"
	"time"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

func poll(address string) {
	for {
		if response, err := http.Get(address + "/v1/nodes"); err == nil {
			io.Copy(io.Discard, response.Body)
			response.Body.Close()
		}
		time.Sleep(30 * time.Second)
	}
}

func TestPoller(t *testing.T) {
	length, err := time.ParseDuration(os.Getenv("POLLER_SECONDS") + "s")
	if err != nil {
		t.Fatal(err)
	}
	// Only a goroutine outside of the bubble can read the real time.
	marks, elapsed := make(chan struct{}), make(chan time.Duration)
	go func() {
		<-marks
		start := time.Now()
		<-marks
		elapsed <- time.Since(start)
	}()
	nomadtest.Bubble(t, func(t *testing.T, nomad *nomadtest.Cluster) {
		nomad.AddNodes(nil, "a", "b", "c")
		marks <- struct{}{}
		go poll(nomad.Address)
		time.Sleep(length)
		marks <- struct{}{}
	})
	fmt.Printf("The service has run for %d ms.\n", (<-elapsed).Milliseconds())
}
