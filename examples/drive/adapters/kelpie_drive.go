// The loop of an adapter for `kelpie drive`, with a goroutine for each client of a round. Copy it beside your adapter.
//
//	Serve(JSON{"inputs": JSON{"Put": []string{"v"}}, "probes": []string{"Put"}, "clients": 3}, apply, nil)
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
	"sync"
	"time"
)

// JSON is an object. The numbers of a request have the type json.Number.
type JSON = map[string]any

// Apply returns an answer, or nil for {}. The name is an action, "observe", or "init", whose args are the constants
// and the chosen variables. "init" must also end the calls that still block.
type Apply func(name string, args JSON, client int) JSON

type driveRequest struct {
	Kind, Action, Operation string
	Args, Constants, State  JSON
	Clients                 [][]driveRequest
	WaitMs                  int `json:"wait_ms"`
}

type driveRun struct {
	sync.Mutex
	history   []JSON
	openCalls int
	done      chan struct{} // is closed when the last open call returns
}

func joinJSON(objects ...JSON) JSON {
	joined := JSON{}
	for _, object := range objects {
		for key, value := range object {
			joined[key] = value
		}
	}
	return joined
}

func (run *driveRun) makeCalls(apply Apply, client int, calls []driveRequest, barrier *sync.WaitGroup) {
	barrier.Done()
	barrier.Wait()
	for _, call := range calls {
		run.Lock()
		run.history = append(run.history, JSON{"kind": "call", "operation": call.Operation})
		run.Unlock()
		answer := apply(call.Action, call.Args, client)
		run.Lock()
		run.history = append(run.history, joinJSON(answer, JSON{"kind": "return", "operation": call.Operation}))
		if run.openCalls--; run.openCalls == 0 {
			close(run.done)
		}
		run.Unlock()
	}
}

func (run *driveRun) round(apply Apply, request driveRequest) JSON {
	run.Lock()
	defer run.Unlock()
	run.done = make(chan struct{})
	var barrier sync.WaitGroup
	barrier.Add(len(request.Clients))
	for client, calls := range request.Clients {
		run.openCalls += len(calls)
		go run.makeCalls(apply, client, calls, &barrier)
	}
	if run.openCalls > 0 {
		run.Unlock()
		select {
		case <-run.done:
		case <-time.After(time.Duration(request.WaitMs) * time.Millisecond):
		}
		run.Lock()
	}
	answer := JSON{"history": run.history}
	run.history = nil
	return answer
}

// Serve returns at the end of the input. isIdle, which may be nil, says whether nothing more happens without an input.
func Serve(hello JSON, apply Apply, isIdle func(openCalls int) bool) {
	input := json.NewDecoder(os.Stdin)
	input.UseNumber()
	run := &driveRun{}
	for answer := joinJSON(JSON{"format": "kelpie.drive/1.1"}, hello); ; {
		if err := json.NewEncoder(os.Stdout).Encode(answer); err != nil {
			log.Fatal(err)
		}
		var request driveRequest
		if err := input.Decode(&request); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		if request.Kind == "init" {
			run, request.Args = &driveRun{}, joinJSON(request.Constants, request.State)
		}
		if request.Kind == "round" {
			answer = run.round(apply, request)
		} else {
			answer = joinJSON(apply(request.Action+request.Kind, request.Args, 0))
		}
		run.Lock()
		if isIdle != nil && len(run.history) == 0 && isIdle(run.openCalls) {
			answer["idle"] = true
		}
		run.Unlock()
	}
}
