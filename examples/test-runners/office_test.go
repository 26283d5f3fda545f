package office

import (
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

type fields = map[string]any

type office struct {
	free int
	emit func(event fields)
}

func (o *office) reserve(n int) {
	if n <= o.free || os.Getenv("OVERSELL") != "" {
		o.free -= n
		o.emit(fields{"action": "Reserve", "args": fields{"n": n}, "updates": fields{"free": o.free}})
	}
}

// record returns a function that logs an event. Kelpie checks the events when the test ends, and a trace that fails is kept.
// The options go to `kelpie check`, such as "--accept-doubt", "CODE".
func record(t *testing.T, spec string, options ...string) func(fields) {
	t.Helper()
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	// Go reuses a pass until a file that the test itself has looked at changes. It does not see what Kelpie reads.
	must(filepath.Walk(filepath.Dir(spec), func(path string, _ fs.FileInfo, err error) error {
		if err == nil {
			_, err = os.Stat(path) // follows a symbolic link
		}
		return err
	}))
	trace, err := os.CreateTemp("", "trace-*.jsonl")
	must(err)
	t.Cleanup(func() {
		must(trace.Close())
		words := append([]string{"check", trace.Name(), "--spec", spec}, options...)
		report, err := exec.Command("kelpie", words...).CombinedOutput()
		if err != nil {
			t.Fatalf("kelpie check: %v\n%s", err, report)
		}
		must(os.Remove(trace.Name()))
	})
	return func(event fields) {
		if err := json.NewEncoder(trace).Encode(event); err != nil {
			t.Error(err)
		}
	}
}

func TestOffice(t *testing.T) {
	o := office{free: 5, emit: record(t, "specs/Seats.tla", "--strict")}
	for _, n := range []int{2, 2, 2, 1} {
		o.reserve(n)
	}
}
