package bubbles

import (
	"compress/gzip"
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

func TestRequestsTakeNoTime(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		polls := newTimeline()
		go func() {
			for range time.Tick(10 * time.Second) {
				var clock struct{ Now time.Time }
				if _, err := newService(nomad).get(t.Context(), "/_emulator/clock", &clock); err == nil && clock.Now.Equal(time.Now()) {
					polls.note()
				}
			}
		}()
		time.Sleep(30 * time.Second)
		synctest.Wait()
		polls.expect(t, "10s 20s 30s")
	})
}

func TestAdvanceAndSleepUseTheBubblesTime(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		takes(t, time.Hour, "", func() error { nomad.Advance(time.Hour); return nil })
		takes(t, time.Minute, "", func() error { return nomad.Sleep(t.Context(), time.Minute) })
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		takes(t, time.Second, "deadline exceeded", func() error { return nomad.Sleep(ctx, time.Minute) })
	})
}

// Nothing moves the clock here, so a sleep on it would never end.
func TestSleepOfAMicrosecondTakesRealTime(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	must(t, nomadtest.New(t).Sleep(ctx, time.Microsecond))
}

// watchesExactly has a blocking query and a stream, which get a change at 25 s and at 50 s.
func watchesExactly(t *testing.T, nomad *cluster) {
	client, responses, lines := newService(nomad), newTimeline(), newTimeline()
	go client.follow(t.Context(), "batch", lines.note)
	go func() {
		for index, err := client.get(t.Context(), "/v1/node/pools", nil); err == nil; {
			responses.note()
			index, err = client.get(t.Context(), "/v1/node/pools?index="+index, nil)
		}
	}()
	for range 2 {
		time.Sleep(25 * time.Second)
		addPool(nomad, "batch")
	}
	time.Sleep(10 * time.Second)
	synctest.Wait()
	responses.expect(t, "0s 25s 50s")
	// The stream also has an empty line at its start, and every 30 s.
	lines.expect(t, "0s 25s 30s 50s 1m0s")
}

func TestQueriesAndStreams(t *testing.T) {
	t.Parallel()
	for _, version := range []string{"1.9", "1.11", "2.0"} {
		t.Run(version, func(t *testing.T) { bubble(t, watchesExactly, object{"NomadVersion": version}) })
	}
}

func TestAcls(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		anonymous := &service{Client: nomad.Client(), address: nomad.Address}
		takes(t, 0, "403", func() error { return anonymous.read(t.Context(), "/v1/nodes") })
		watchesExactly(t, nomad)
	}, object{"Acl": true})
}

func TestQueryEndsWithItsWait(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		start := time.Now()
		must(t, newService(nomad).read(t.Context(), "/v1/nodes?index=1000&wait=160s"))
		if waited := time.Since(start); waited < 160*time.Second || waited > 170*time.Second {
			t.Error(waited)
		}
	})
}

func TestWatcherSeesTheEndOfADrainInClutter(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		path := "/v1/node/" + nomad.AddNodes(nil, "old")[0]
		nomad.RunJob("web", 2)
		nomad.AddNodes(nil, "new")
		nomad.AddClutter("default", nomadtest.ClutterSystemJob, nomadtest.ClutterDown, nomadtest.ClutterDraining)
		client, start := newService(nomad), time.Now()
		must(t, client.write(t.Context(), path+"/drain", `{"DrainSpec": {"Deadline": 3600000000000}}`))
		var node struct {
			Drain     bool
			LastDrain struct{ UpdatedAt time.Time }
		}
		for index := ""; index == "" || node.Drain; {
			var err error
			index, err = client.get(t.Context(), path+"?index=0"+index, &node)
			must(t, err)
		}
		if time.Since(start) == 0 || node.LastDrain.UpdatedAt.Unix() != time.Now().Unix() {
			t.Errorf("The drain has ended at %v, and the watcher at %v.", node.LastDrain.UpdatedAt, time.Now())
		}
	})
}

func TestDelaysAndTimeouts(t *testing.T) {
	t.Parallel()
	for _, delay := range []string{"Delay", "ResponseDelay"} {
		t.Run(delay, func(t *testing.T) {
			bubble(t, func(t *testing.T, nomad *cluster) {
				nomad.Call("PUT", "/_emulator/faults", object{delay: "10m"}, nil)
				client := newService(nomad)
				takes(t, 10*time.Minute, "", func() error { return client.read(t.Context(), "/v1/nodes") })
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()
				takes(t, time.Minute, "deadline exceeded", func() error { return client.read(ctx, "/v1/nodes") })
				client.Timeout = 5 * time.Minute
				takes(t, 5*time.Minute, "deadline exceeded", func() error { return client.write(t.Context(), "/v1/system/gc", "") })
			})
		})
	}
}

func TestWriteOutlivesItsClientInAnElection(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		client := newService(nomad)
		client.Timeout = time.Millisecond
		nomad.Call("POST", "/_emulator/election", nil, nil)
		// From then on, the server holds a write.
		time.Sleep(2 * time.Second)
		takes(t, time.Millisecond, "deadline exceeded", func() error {
			return client.write(t.Context(), "/v1/node/pools", `{"Name": "a"}`)
		})
		time.Sleep(time.Minute)
		must(t, client.read(t.Context(), "/v1/node/pool/a"))
	})
}

func TestReadThatStartsAnElectionEndsAQuery(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		client, ends := newService(nomad), newTimeline()
		nomad.Call("PUT", "/_emulator/faults", object{"Path": "/v1/node/pools", "Election": true, "Count": 1}, nil)
		go func() {
			client.read(t.Context(), "/v1/nodes?index=1000")
			ends.note()
		}()
		time.Sleep(10 * time.Second)
		takes(t, 0, "", func() error { return client.read(t.Context(), "/v1/node/pools?stale") })
		time.Sleep(time.Minute)
		ends.expect(t, "10s")
	})
}

func TestInterruptEndsAStream(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		ends := newTimeline()
		go func() {
			newService(nomad).follow(t.Context(), "batch", func() {})
			ends.note()
		}()
		time.Sleep(time.Minute)
		nomad.Call("POST", "/_emulator/requests/interrupt", nil, nil)
		synctest.Wait()
		ends.expect(t, "1m0s")
		watchesExactly(t, nomad)
	})
}

func TestDefaultTransportAndTheVariable(t *testing.T) {
	nomadtest.Bubble(t, func(t *testing.T, nomad *cluster) {
		read := func() error {
			return (&service{Client: http.DefaultClient, address: os.Getenv("NOMAD_ADDR")}).read(t.Context(), "/v1/nodes")
		}
		takes(t, 0, "use-the-address-of-nomadtest", read)
		t.Setenv("NOMAD_ADDR", nomad.Address)
		nomad.Call("PUT", "/_emulator/faults", object{"Delay": "1h"}, nil)
		takes(t, time.Hour, "", read)
	})
}

func TestFakeCloudAndHold(t *testing.T) {
	cloud := httptest.NewServer(fakeCloud)
	t.Cleanup(cloud.Close)
	bubble(t, func(t *testing.T, nomad *cluster) {
		defer nomad.Hold()()
		takes(t, time.Minute, "", func() error {
			defer time.Sleep(time.Minute)
			return (&service{Client: nomad.Client(), address: cloud.URL}).read(t.Context(), "/")
		})
	})
}

func TestParallelBubblesReachAFakeByItsName(t *testing.T) {
	t.Parallel()
	cloud := httptest.NewServer(fakeCloud)
	t.Cleanup(cloud.Close)
	address := strings.Replace(cloud.URL, "127.0.0.1", "localhost", 1)
	for range 4 {
		t.Run("", func(t *testing.T) {
			bubble(t, func(t *testing.T, nomad *cluster) {
				nomad.Timeout = busyTimeout
				for range 200 {
					must(t, (&service{Client: nomad.Client(), address: address}).read(t.Context(), "/"))
				}
			})
		})
	}
}

func TestServiceListensForSignals(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		ctx, stop := signal.NotifyContext(t.Context(), os.Interrupt)
		defer stop()
		takes(t, time.Minute, "", func() error { return nomad.Sleep(ctx, time.Minute) })
	})
}

// This test notices if a later Go no longer lets Bubble recover the panic about blocked goroutines.
func TestServiceThatCannotEndIsLeftBehind(t *testing.T) {
	t.Parallel()
	var rounds *timeline
	nomadtest.Bubble(t, func(t *testing.T, nomad *cluster) {
		rounds = newTimeline()
		go newService(nomad).follow(context.Background(), "batch", func() {})
		go func() {
			for {
				rounds.note()
				time.Sleep(time.Minute)
			}
		}()
		time.Sleep(90 * time.Second)
		synctest.Wait()
	})
	rounds.expect(t, "0s 1m0s")
}

func TestCleanupCanWaitForTheService(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		var running sync.WaitGroup
		t.Cleanup(func() { takes(t, time.Minute, "", func() error { running.Wait(); return nil }) })
		running.Go(func() {
			newService(nomad).follow(t.Context(), "batch", func() {})
			time.Sleep(time.Minute)
			addPool(nomad, "left")
		})
		time.Sleep(time.Minute)
	})
}

func TestSameReadBetweenOthersIsNoLoop(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		nomad.Timeout = busyTimeout
		client := newService(nomad)
		for number := range 1001 {
			must(t, client.read(t.Context(), "/v1/node/pool/default"))
			if number%100 == 0 {
				must(t, client.read(t.Context(), "/v1/nodes?prefix="+strconv.Itoa(1000+number)))
			}
		}
	})
}

// The clock never moves by a whole millisecond here.
func TestPausesThatOverlapAreNoLoop(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		nomad.Timeout = busyTimeout
		var pollers sync.WaitGroup
		for _, path := range []string{"/v1/regions", "/v1/node/pool/missing"} {
			pollers.Go(func() {
				for range 1010 {
					newService(nomad).read(t.Context(), path)
					time.Sleep(time.Millisecond)
				}
			})
			time.Sleep(time.Millisecond / 2)
		}
		pollers.Wait()
	})
}

func TestEqualRequestsOfManyGoroutinesAreNoLoop(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		nomad.Timeout = busyTimeout
		client := newService(nomad)
		for range 150 {
			go client.read(t.Context(), "/v1/node/pool/missing")
		}
		synctest.Wait()
		nomad.Call("GET", "/_emulator/requests/check?path=/v1/node/pool/missing&count=150", nil, nil)
	})
}

func TestBodyBehavesAsOnAConnection(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		nomad.AddNodes(nil, "a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l")
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		open := func(path string) io.ReadCloser {
			response, err := newService(nomad).open(ctx, "GET", path, "")
			must(t, err)
			return response.Body
		}
		small, large, closed := open("/v1/regions"), open("/v1/nodes"), open("/v1/regions")
		closed.Close()
		cancel()
		for body, want := range map[io.Reader]error{small: nil, large: context.Canceled, closed: http.ErrBodyReadAfterClose} {
			if _, err := io.ReadAll(body); !errors.Is(err, want) {
				t.Errorf("The error is %v, want %v.", err, want)
			}
		}

		request, err := http.NewRequest("GET", nomad.Address+"/v1/nodes", nil)
		must(t, err)
		request.Header.Set("Accept-Encoding", "gzip")
		response, err := nomad.Client().Do(request)
		must(t, err)
		_, err = gzip.NewReader(response.Body)
		must(t, err)

		nomad.Call("PUT", "/_emulator/faults", object{"Truncate": 10}, nil)
		takes(t, 0, "EOF", func() error { return newService(nomad).read(t.Context(), "/v1/nodes") })
	})
}

func TestAllowedWarning(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		nomad.Allow("ignored-parameter")
		must(t, newService(nomad).read(t.Context(), "/v1/nodes?per-page=1"))
	})
}
