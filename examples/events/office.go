// Three threads compete for five seats, and log their steps to go.jsonl.
package main

import (
	"encoding/json"
	"log"
	"os"
	"sync"
)

type fields = map[string]any

var (
	trace      *json.Encoder
	lock       sync.Mutex
	free, sold = 5, 0
)

func emit(action string, args, updates fields) {
	if err := trace.Encode(fields{"action": action, "args": args, "updates": updates}); err != nil {
		log.Fatal(err)
	}
}

func reserve(buyer string, n int) bool {
	lock.Lock()
	defer lock.Unlock()
	if n > free {
		return false
	}
	free -= n
	emit("Reserve", fields{"b": buyer, "n": n}, fields{"free": free})
	return true
}

func pay(buyer string, n int) {
	lock.Lock()
	defer lock.Unlock()
	sold += n
	emit("Pay", fields{"b": buyer, "n": n}, fields{"sold": sold})
}

func main() {
	file, err := os.Create("go.jsonl")
	if err != nil {
		log.Fatal(err)
	}
	trace = json.NewEncoder(file)
	var buyers sync.WaitGroup
	for _, buyer := range []string{"ann", "bob", "cleo"} {
		buyers.Add(1)
		go func(buyer string) {
			defer buyers.Done()
			if reserve(buyer, 2) {
				pay(buyer, 2)
			}
		}(buyer)
	}
	buyers.Wait()
}
