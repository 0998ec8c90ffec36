package bubbles

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"sync"
	"testing"
	"time"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

// The exit codes of a test binary.
const (
	failsTheTest   = 1
	endsTheProcess = 2
)

const (
	ownTransport = `its own transport\. Set client\.Transport = nomad\.Client\(\)\.Transport`
	stuck        = `panic: TestLimits/\S+: The test has not ended.*a socket, a mutex or a channel.*use New and Run`
)

// A limit is a test that must fail with its cause and the remedy. It runs in a child process.
type limit struct {
	code    int
	pattern string
	test    func(*testing.T, *cluster)
}

// The child process creates these outside of its bubble.
var (
	outsideChannel = make(chan struct{})
	outsideCalls   = make(chan func())
	cloud          *httptest.Server
)

func shortenTimeout(nomad *cluster) {
	nomad.Timeout = 200 * time.Millisecond
	// On a busy machine, the time can be over before this call, which is then refused.
	nomad.Try(context.Background(), "GET", "/v1/nodes", nil, nil)
}

var limits = map[string]limit{
	"own-transport": {failsTheTest, ownTransport, func(t *testing.T, nomad *cluster) {
		(&http.Client{Transport: &http.Transport{}}).Get(nomad.Address + "/v1/nodes")
	}},
	"cloned-transport-that-retries": {failsTheTest, ownTransport, func(t *testing.T, nomad *cluster) {
		client := &http.Client{Transport: http.DefaultTransport.(*http.Transport).Clone()}
		go func() {
			for range time.Tick(10 * time.Second) {
				client.Get(nomad.Address + "/v1/nodes")
			}
		}()
		time.Sleep(time.Minute)
	}},
	"loop-without-pause": {failsTheTest, `/v1/nodes was sent 1000 times without a pause.*sleep`, func(t *testing.T, nomad *cluster) {
		nomad.Timeout = busyTimeout
		go func() {
			for client := newService(nomad); ; {
				client.read(t.Context(), "/v1/nodes")
			}
		}()
		time.Sleep(time.Minute)
	}},
	"loop-with-a-wrong-unit": {failsTheTest, `1000 times without a pause.*at least 1ms`, func(t *testing.T, nomad *cluster) {
		nomad.Timeout = busyTimeout
		go func() {
			for client := newService(nomad); ; time.Sleep(30_000) {
				client.read(t.Context(), "/v1/nodes")
			}
		}()
		time.Sleep(time.Minute)
	}},
	"retries-with-a-wrong-unit": {failsTheTest, `retry-without-pause`, func(t *testing.T, nomad *cluster) {
		nomad.Timeout = busyTimeout
		for range 60 {
			newService(nomad).read(t.Context(), "/v1/node/pool/missing")
			time.Sleep(1000)
		}
	}},
	"loop-after-its-context": {failsTheTest, `with a context that had ended\. End the loop`, func(t *testing.T, nomad *cluster) {
		nomad.Timeout = busyTimeout
		go func() {
			for client := newService(nomad); ; {
				client.read(t.Context(), "/v1/nodes?index=1000")
			}
		}()
		time.Sleep(time.Minute)
	}},
	"advance": {failsTheTest, `changed the cluster's clock.*time\.Sleep`, func(t *testing.T, nomad *cluster) {
		nomad.Call("POST", "/_emulator/clock/advance", object{"By": "1m"}, nil)
	}},
	"reset": {failsTheTest, `changed the cluster's clock.*use New and Run`, func(t *testing.T, nomad *cluster) {
		nomad.Call("POST", "/_emulator/reset", nil, nil)
	}},
	"restore": {failsTheTest, `changed the cluster's clock.*use New and Run`, func(t *testing.T, nomad *cluster) {
		nomad.Call("PUT", "/_emulator/snapshots/a", nil, nil)
		time.Sleep(time.Minute)
		nomad.Call("POST", "/_emulator/snapshots/a/restore", nil, nil)
	}},
	"running-clock": {failsTheTest, `clock runs by itself|changed the cluster's clock`, func(t *testing.T, nomad *cluster) {
		nomad.Call("PUT", "/_emulator/clock", object{"Mode": "real"}, nil)
	}},
	"slow-body": {failsTheTest, `BytesPerSecond.*Use ResponseDelay`, func(t *testing.T, nomad *cluster) {
		nomad.Call("PUT", "/_emulator/faults", object{"BytesPerSecond": 10}, nil)
	}},
	"run": {failsTheTest, `needs no Run\. Call the worker`, func(t *testing.T, nomad *cluster) {
		nomad.Run(func(context.Context) error { return nil })
	}},
	"second-cluster": {failsTheTest, `only one cluster.*use New and Run`, func(t *testing.T, nomad *cluster) {
		nomadtest.New(t)
	}},
	"logs": {failsTheTest, `cannot follow logs.*Use New and Run`, func(t *testing.T, nomad *cluster) {
		nomad.AddNodes(nil, "a")
		newService(nomad).read(t.Context(), "/v1/agent/monitor?log_level=trace")
	}},
	"call-that-waits": {failsTheTest, `neither answered nor blocked: GET /v1/nodes.*must not wait`, func(t *testing.T, nomad *cluster) {
		nomad.Timeout = 10 * time.Second
		nomad.Call("GET", "/v1/nodes?index=1000", nil, nil)
	}},
	"test-waits-forever": {failsTheTest, `has not ended, and waits.*start the service with go`, func(t *testing.T, nomad *cluster) {
		select {}
	}},
	"test-watches-forever": {failsTheTest, `has not ended within 200ms.*start the service with go`, func(t *testing.T, nomad *cluster) {
		shortenTimeout(nomad)
		newService(nomad).follow(t.Context(), "batch", func() {})
	}},
	"test-polls-forever": {failsTheTest, `has not ended within 200ms.*set Timeout`, func(t *testing.T, nomad *cluster) {
		for shortenTimeout(nomad); ; time.Sleep(time.Second) {
			newService(nomad).read(t.Context(), "/v1/nodes")
		}
	}},

	"listener": {endsTheProcess, stuck + `.*Accept`, func(t *testing.T, nomad *cluster) {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		must(t, err)
		go listener.Accept()
		shortenTimeout(nomad)
		time.Sleep(time.Minute)
	}},
	"channel-from-outside": {endsTheProcess, stuck, func(t *testing.T, nomad *cluster) {
		go func() { <-outsideChannel }()
		shortenTimeout(nomad)
		time.Sleep(time.Minute)
	}},
	"mutex": {endsTheProcess, stuck + `.*Mutex`, func(t *testing.T, nomad *cluster) {
		var lock sync.Mutex
		lock.Lock()
		go lock.Lock()
		shortenTimeout(nomad)
		time.Sleep(time.Minute)
	}},
	"cloud-with-keep-alive": {endsTheProcess, `is stuck.*through nomad\.Client\(\)\.Transport`, func(t *testing.T, nomad *cluster) {
		must(t, (&service{Client: http.DefaultClient, address: cloud.URL}).read(t.Context(), "/"))
		shortenTimeout(nomad)
		time.Sleep(time.Minute)
	}},
	"loop-without-requests": {endsTheProcess, `panic: .*has not ended.*A loop never ends`, func(t *testing.T, nomad *cluster) {
		for shortenTimeout(nomad); ; {
			time.Sleep(time.Second)
		}
	}},
	"call-from-outside": {endsTheProcess, `reset of synctest timer from outside bubble`, func(t *testing.T, nomad *cluster) {
		outsideCalls <- func() { nomad.TerminateByService(context.Background(), "a") }
		<-outsideChannel
	}},

	"failed-check": {failsTheTest, `no drain has completed.*are open:.*index=1000: waits`, func(t *testing.T, nomad *cluster) {
		go newService(nomad).read(t.Context(), "/v1/nodes?index=1000")
		time.Sleep(time.Minute)
		nomad.Check("drained-without-force")
	}},
	"failure-beside-a-service-without-end": {failsTheTest, `the test's own failure`, func(t *testing.T, nomad *cluster) {
		go time.Sleep(time.Hour)
		t.Error("the test's own failure")
	}},
	"warning": {failsTheTest, `Did you mean per_page\?`, func(t *testing.T, nomad *cluster) {
		must(t, newService(nomad).read(t.Context(), "/v1/nodes?per-page=1"))
	}},
	"hint": {failsTheTest, `abandoned-query`, func(t *testing.T, nomad *cluster) {
		client := &service{Client: &http.Client{Timeout: 10 * time.Second, Transport: nomad.Client().Transport}, address: nomad.Address}
		for range 3 {
			client.read(t.Context(), "/v1/nodes?index=1000")
		}
	}},
	"skip": {0, `--- SKIP: TestLimits/skip`, func(t *testing.T, nomad *cluster) {
		t.SkipNow()
	}},
}

func TestLimits(t *testing.T) {
	t.Parallel()
	for name, limit := range limits {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if isChild(t) {
				cloud = httptest.NewServer(fakeCloud)
				go func() { (<-outsideCalls)() }()
				nomadtest.Bubble(t, limit.test)
				return
			}
			output, code := runAgain(t)
			expectOutput(t, output, code, limit.code, limit.pattern)
		})
	}
}

// expectRefusal runs a bubble that cannot begin in a child process, which a command starts.
func expectRefusal(t *testing.T, pattern string, command ...string) {
	t.Parallel()
	if isChild(t) {
		nomadtest.Bubble(t, func(*testing.T, *cluster) { os.Exit(0) })
		return
	}
	output, code := runAgain(t, command...)
	expectOutput(t, output, code, failsTheTest, pattern)
}

func TestDateBeforeTheBubble(t *testing.T) {
	expectRefusal(t, `Set a date in 2000 or later.*"Mode": "manual", "Now": `,
		"nomadnodes", "exec", "--Seed", "empty", "--Clock:Start", "1999-01-01T00:00:00Z", "--")
}

func TestOldServer(t *testing.T) {
	old := httptest.NewServer(http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		io.WriteString(response, `{"Status": "ok", "Version": "0.3.0", "Address": "http://`+request.Host+`"}`)
	}))
	t.Cleanup(old.Close)
	expectRefusal(t, `too old for Bubble: install NomadNodes`, "env", "NOMAD_EMULATOR_ADDR="+old.URL)
}
