// Package bubbles tests nomadtest.Bubble as a user does. build/bubble-check.sh runs these tests.
package bubbles

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

type (
	object  = nomadtest.Object
	cluster = nomadtest.Cluster
)

// scenarioVariable names the scenario that a child process runs.
const scenarioVariable = "BUBBLE_SCENARIO"

// busyTimeout is for tests with many requests in one instant, which take long on a busy machine.
const busyTimeout = 4 * time.Minute

var fakeCloud = http.HandlerFunc(func(response http.ResponseWriter, _ *http.Request) { fmt.Fprint(response, "{}") })

// bubble runs a parallel test.
func bubble(t *testing.T, test func(*testing.T, *cluster), options ...object) {
	t.Parallel()
	nomadtest.Bubble(t, test, options...)
}

// service is a client that knows nothing of the fixture.
type service struct {
	*http.Client
	address, token string
}

func newService(nomad *cluster) *service {
	return &service{Client: nomad.Client(), address: nomad.Address, token: nomad.Token}
}

func (s *service) open(ctx context.Context, method, path, body string) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, method, s.address+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("X-Nomad-Token", s.token)
	response, err := s.Do(request)
	if err == nil && response.StatusCode != http.StatusOK {
		response.Body.Close()
		return nil, errors.New(response.Status)
	}
	return response, err
}

func (s *service) get(ctx context.Context, path string, result any) (index string, err error) {
	response, err := s.open(ctx, "GET", path, "")
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	if result == nil {
		result = new(any)
	}
	return response.Header.Get("X-Nomad-Index"), json.NewDecoder(response.Body).Decode(result)
}

func (s *service) read(ctx context.Context, path string) error {
	_, err := s.get(ctx, path, nil)
	return err
}

func (s *service) write(ctx context.Context, path, body string) error {
	response, err := s.open(ctx, "POST", path, body)
	if err != nil {
		return err
	}
	return response.Body.Close()
}

// follow calls a function for each line of the stream of a node pool.
func (s *service) follow(ctx context.Context, pool string, onLine func()) error {
	response, err := s.open(ctx, "GET", "/v1/event/stream?topic=NodePool:"+pool, "")
	if err != nil {
		return err
	}
	defer response.Body.Close()
	lines := bufio.NewScanner(response.Body)
	for lines.Scan() {
		onLine()
	}
	return lines.Err()
}

func addPool(nomad *cluster, name string) {
	nomad.Call("PUT", "/v1/node/pools", object{"Name": name, "Description": time.Now().String()}, nil)
}

// timeline has the times since its start at which something has happened.
type timeline struct {
	start time.Time
	times []time.Duration
}

func newTimeline() *timeline {
	return &timeline{start: time.Now()}
}

func (l *timeline) note() {
	l.times = append(l.times, time.Since(l.start))
}

func (l *timeline) expect(t *testing.T, want string) {
	t.Helper()
	if got := fmt.Sprint(l.times); got != "["+want+"]" {
		t.Errorf("The times are %s, want [%s].", got, want)
	}
}

// takes checks the exact length and the error of some work. An empty text stands for success.
func takes(t *testing.T, want time.Duration, wantError string, work func() error) {
	t.Helper()
	start := time.Now()
	err := work()
	if got := time.Since(start); got != want || (err == nil) != (wantError == "") || !strings.Contains(fmt.Sprint(err), wantError) {
		t.Errorf("The work has ended after %v with the error %v, want %v and %q.", got, err, want, wantError)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// runAgain runs the present test in a child process, for which isChild is true. The prefix is a command that starts the child.
func runAgain(t *testing.T, prefix ...string) (output string, code int) {
	t.Helper()
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(t.Name()), "/", "$/^") + "$"
	line := append(prefix, os.Args[0], "-test.v", "-test.timeout=5m", "-test.run="+pattern)
	child := exec.Command(line[0], line[1:]...)
	child.Env = append(os.Environ(), scenarioVariable+"="+t.Name())
	text, err := child.CombinedOutput()
	if child.ProcessState == nil {
		t.Fatal(err)
	}
	return string(text), child.ProcessState.ExitCode()
}

func isChild(t *testing.T) bool {
	return os.Getenv(scenarioVariable) == t.Name()
}

func expectOutput(t *testing.T, output string, code, wantCode int, pattern string) {
	t.Helper()
	if code != wantCode || !regexp.MustCompile("(?s)"+pattern).MatchString(output) {
		t.Errorf("The exit code is %d, want %d and the text %q:\n%s", code, wantCode, pattern, output)
	}
}

// expectLog runs a test in a child process, and returns its output.
func expectLog(t *testing.T, wantCode int, pattern string, test func(*testing.T)) string {
	t.Parallel()
	if isChild(t) {
		test(t)
		return ""
	}
	output, code := runAgain(t)
	expectOutput(t, output, code, wantCode, pattern)
	return output
}
