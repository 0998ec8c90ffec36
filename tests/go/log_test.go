package bubbles

import (
	"strings"
	"testing"
	"time"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

func TestIgnoredOptionIsLogged(t *testing.T) {
	expectLog(t, 0, `options: Clock\.Start: is not a known member and was ignored`, func(t *testing.T) {
		nomadtest.New(t, object{"Clock": object{"Mode": "manual", "Start": "2030-01-01T00:00:00Z"}})
	})
}

func TestOptionSetsTheDate(t *testing.T) {
	bubble(t, func(t *testing.T, nomad *cluster) {
		if year := time.Now().UTC().Year(); year != 2030 {
			t.Error(year)
		}
	}, object{"Clock": object{"Mode": "manual", "Now": "2030-01-01T00:00:00Z"}})
}

func TestRequestThatIsNotImplementedIsLoggedOnce(t *testing.T) {
	t.Parallel()
	endings := map[string]struct {
		code int
		end  func(*testing.T, *cluster)
	}{
		"pass":    {0, func(*testing.T, *cluster) {}},
		"failure": {failsTheTest, func(t *testing.T, _ *cluster) { t.Fail() }},
		"warning": {failsTheTest, func(t *testing.T, nomad *cluster) { newService(nomad).read(t.Context(), "/v1/nodes?per-page=1") }},
	}
	for name, ending := range endings {
		t.Run(name, func(t *testing.T) {
			const sentence = "NomadNodes does not implement these requests"
			output := expectLog(t, ending.code, sentence+`[^\n]*\n\s*POST /v1/jobs/parse\b`, func(t *testing.T) {
				nomadtest.Bubble(t, func(t *testing.T, nomad *cluster) {
					for range 2 {
						takes(t, 0, "501", func() error { return newService(nomad).write(t.Context(), "/v1/jobs/parse", `{"JobHCL": "a"}`) })
					}
					ending.end(t, nomad)
				})
			})
			if strings.Count(output, sentence) > 1 {
				t.Error(output)
			}
		})
	}
}
