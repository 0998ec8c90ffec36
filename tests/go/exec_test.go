package bubbles

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"git.nomad.example/nomadnodes.git/fixtures/go/nomadtest"
)

func TestServerWithTLS(t *testing.T) {
	t.Parallel()
	if isChild(t) {
		nomadtest.Bubble(t, watchesExactly)
		must(t, newService(nomadtest.New(t)).read(t.Context(), "/v1/nodes"))
		return
	}
	certificate, key := writeCertificate(t)
	output, code := runAgain(t, "env", "NOMAD_CACERT="+certificate, "NOMAD_CLIENT_CERT="+certificate, "NOMAD_CLIENT_KEY="+key,
		"nomadnodes", "exec", "--Seed", "empty", "--Control:Token", "control", "--Http:Tls:VerifyClient", "true",
		"--Http:Tls:CertFile", certificate, "--Http:Tls:KeyFile", key, "--Http:Tls:CaFile", certificate, "--")
	expectOutput(t, output, code, 0, "--- PASS")
}

// writeCertificate returns the files of one certificate for the authority, the server and the client.
func writeCertificate(t *testing.T) (certificateFile, keyFile string) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(t, err)
	template := &x509.Certificate{
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, IsCA: true, BasicConstraintsValid: true,
	}
	template.Subject.CommonName = "nomad.example"
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	must(t, err)
	encodedKey, err := x509.MarshalPKCS8PrivateKey(key)
	must(t, err)
	write := func(kind string, data []byte) string {
		file := filepath.Join(t.TempDir(), "file.pem")
		must(t, os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: data}), 0o600))
		return file
	}
	return write("CERTIFICATE", certificate), write("PRIVATE KEY", encodedKey)
}

// sweep runs a test under a sweep in a child process.
func sweep(t *testing.T, failures string, wantCode int, pattern string, test func(*testing.T, *cluster)) {
	t.Parallel()
	if isChild(t) {
		nomadtest.Bubble(t, test)
		return
	}
	output, code := runAgain(t, "nomadnodes", "exec", "--Seed", "empty", "--sweep", "--require-all", "--failures", failures, "--")
	expectOutput(t, output, code, wantCode, pattern)
}

// backup dispatches a job with a timeout of ten seconds, and tries again after five minutes. The test then waits for a length of time.
func backup(query string, length time.Duration) func(*testing.T, *cluster) {
	return func(t *testing.T, nomad *cluster) {
		group := object{"Name": "g", "Tasks": []object{{"Name": "t", "Driver": "docker"}}}
		job := object{"ID": "backup", "Type": "batch", "ParameterizedJob": object{}, "TaskGroups": []object{group}}
		nomad.Call("PUT", "/v1/jobs", object{"Job": job}, nil)
		client := newService(nomad)
		client.Timeout = 10 * time.Second
		go func() {
			for client.write(t.Context(), "/v1/job/backup/dispatch"+query, "{}") != nil {
				time.Sleep(5 * time.Minute)
			}
		}()
		time.Sleep(length)
		var jobs []any
		if nomad.Call("GET", "/v1/jobs?prefix=backup/", nil, &jobs); len(jobs) != 1 {
			t.Errorf("There are %d backups.", len(jobs))
		}
	}
}

func TestSweepPassesACorrectWorker(t *testing.T) {
	sweep(t, "default", 0, `0 failed, 7 passed`, backup("?idempotency_token=a", 10*time.Minute))
}

func TestSweepFindsARetryAfterATimeout(t *testing.T) {
	sweep(t, "slow", 1, `1 failed.*There are 2 backups`, backup("", 10*time.Minute))
}

func TestSweepAdvisesALongerSleep(t *testing.T) {
	sweep(t, "lost", 1, `1 not tested.*longer than the service's longest\s+pause`, backup("", 30*time.Second))
}

func TestSweepBreaksAStream(t *testing.T) {
	sweep(t, "cut,closed,gap", 0, `0 failed, 3 passed`, func(t *testing.T, nomad *cluster) {
		client, streams := newService(nomad), 0
		var pools []any
		list := func() { client.get(t.Context(), "/v1/node/pools", &pools) }
		go func() {
			for ; ; time.Sleep(5 * time.Second) {
				streams++
				client.follow(t.Context(), "*", list)
			}
		}()
		time.Sleep(time.Minute)
		addPool(nomad, "a")
		addPool(nomad, "b")
		time.Sleep(3 * time.Minute)
		synctest.Wait()
		if len(pools) != 4 || streams > 2 {
			t.Errorf("The service has %d pools after %d streams.", len(pools), streams)
		}
	})
}

func TestSweepSaysThatRealTimeWasNotTestedOnlyOutsideOfABubble(t *testing.T) {
	t.Parallel()
	for name, wantsNote := range map[string]bool{"bubble": false, "bubble-and-run": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if isChild(t) {
				if wantsNote {
					nomad := nomadtest.New(t)
					nomad.Run(func(ctx context.Context) error { newService(nomad).read(ctx, "/v1/nodes"); return nil })
				}
				nomadtest.Bubble(t, func(t *testing.T, nomad *cluster) {
					newService(nomad).read(t.Context(), "/v1/nodes")
					time.Sleep(3 * time.Minute)
				})
				return
			}
			output, code := runAgain(t, "nomadnodes", "exec", "--Seed", "empty", "--sweep", "--failures", "error", "--")
			if code != 0 || strings.Contains(output, "in real time were not tested") != wantsNote {
				t.Errorf("The exit code is %d:\n%s", code, output)
			}
		})
	}
}
