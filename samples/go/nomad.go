package drainer

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"
)

// Together, these pauses outlast a cluster that has no leader for two minutes.
var retrySeconds = []int{1, 2, 4, 8, 15, 30, 30, 30}

var (
	errRefused = errors.New("the request was refused")
	errNoNode  = errors.New("node not found")
)

// Nomad is a small client of Nomad's HTTP API.
type Nomad struct {
	Address string
	Token   string

	sleep func(context.Context, time.Duration) error
}

// send decodes the response into result, and returns its index. It retries, so a write must be safe to repeat.
func (n Nomad) send(ctx context.Context, method, path string, body, result any) (string, error) {
	for _, seconds := range retrySeconds {
		index, err := n.sendOnce(ctx, method, path, body, result)
		if err == nil || errors.Is(err, errRefused) || errors.Is(err, errNoNode) {
			return index, err
		}
		if err := n.sleep(ctx, time.Duration(seconds)*time.Second); err != nil {
			return "", err
		}
	}
	return n.sendOnce(ctx, method, path, body, result)
}

func (n Nomad) sendOnce(ctx context.Context, method, path string, body, result any) (string, error) {
	var data bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&data).Encode(body); err != nil {
			return "", err
		}
	}
	request, err := http.NewRequestWithContext(ctx, method, n.Address+path, &data)
	if err != nil {
		return "", err
	}
	request.Header.Set("X-Nomad-Token", n.Token)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return "", err
	}
	if response.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s %s: %d %w", method, path, response.StatusCode, errorOf(response.StatusCode, text))
	}
	if result != nil {
		err = json.Unmarshal(text, result)
	}
	return response.Header.Get("X-Nomad-Index"), err
}

func errorOf(status int, text []byte) error {
	switch {
	// Nomad: a write for a node that does not exist gets status 500.
	case bytes.Contains(text, []byte(errNoNode.Error())):
		return errNoNode
	case status < http.StatusInternalServerError:
		return fmt.Errorf("%w: %s", errRefused, text)
	default:
		return errors.New(string(text))
	}
}

// follow reads a path with blocking queries until isDone accepts a response, and returns that response.
func follow[T any](ctx context.Context, nomad Nomad, path string, query url.Values, isDone func(T) bool) (T, error) {
	for {
		var value T
		index, err := nomad.send(ctx, "GET", path+"?"+query.Encode(), nil, &value)
		if err != nil || isDone(value) {
			return value, err
		}
		query.Set("index", index)
	}
}
