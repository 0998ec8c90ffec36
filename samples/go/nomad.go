package drainer

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
)

// Nomad is a small client of Nomad's HTTP API.
type Nomad struct {
	Address string
	Token   string
}

// send decodes the response into result, and returns its index.
func (n Nomad) send(ctx context.Context, method, path string, body, result any) (string, error) {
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
		return "", fmt.Errorf("%s %s: %d %s", method, path, response.StatusCode, text)
	}
	if result != nil {
		err = json.Unmarshal(text, result)
	}
	return response.Header.Get("X-Nomad-Index"), err
}

// follow reads a path with blocking queries until isDone accepts a response.
func follow[T any](ctx context.Context, nomad Nomad, path string, query url.Values, isDone func(T) bool) error {
	for {
		var value T
		index, err := nomad.send(ctx, "GET", path+"?"+query.Encode(), nil, &value)
		if err != nil || isDone(value) {
			return err
		}
		query.Set("index", index)
	}
}
