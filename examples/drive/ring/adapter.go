// An adapter for Ring.tla whose system is a buffered channel. With --bug, Clear removes only one value.
package main

import (
	"encoding/json"
	"fmt"
	"os"
)

func main() {
	fmt.Println(`{"format": "kelpie.drive/1", "inputs": {"Put": ["v"], "Get": [], "Clear": []}, "probes": ["Put", "Get"]}`)
	var ring chan int
	for requests := json.NewDecoder(os.Stdin); requests.More(); {
		var request struct {
			Kind, Action string
			Constants    struct{ Capacity int }
			Args         struct{ V int }
		}
		if err := requests.Decode(&request); err != nil {
			panic(err)
		}
		answer := `{}`
		switch {
		case request.Kind == "init":
			ring = make(chan int, request.Constants.Capacity)
		case request.Action == "Put":
			select {
			case ring <- request.Args.V:
			default:
				answer = `{"outcome": "refused"}`
			}
		case request.Action == "Get":
			select {
			case value := <-ring:
				answer = fmt.Sprintf(`{"args": {"v": %d}}`, value)
			default:
				answer = `{"outcome": "refused"}`
			}
		case request.Action == "Clear":
			for more := true; more && len(ring) > 0; more = len(os.Args) == 1 {
				<-ring
			}
		}
		fmt.Println(answer)
	}
}
