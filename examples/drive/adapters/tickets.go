// An adapter for Tickets.tla. With --bug, Take lets go of its lock between reading and writing.
package main

import (
	"os"
	"sync"
	"time"
)

func main() {
	changed := sync.NewCond(&sync.Mutex{})
	next, run := 0, 0
	hello := JSON{"inputs": JSON{"Take": []string{}, "Await": []string{}}, "clients": 3, "blocking": []string{"Await"}}
	Serve(hello, func(name string, _ JSON, _ int) JSON {
		changed.L.Lock()
		defer changed.L.Unlock()
		defer changed.Broadcast()
		switch name {
		case "init":
			next, run = 0, run+1
		case "Await":
			for own := run; next < 2 && run == own; {
				changed.Wait()
			}
		case "Take":
			ticket := next
			if len(os.Args) > 1 {
				changed.L.Unlock()
				time.Sleep(2 * time.Millisecond)
				changed.L.Lock()
			}
			next = ticket + 1
			return JSON{"args": JSON{"ticket": ticket}}
		}
		return nil
	}, nil)
}
