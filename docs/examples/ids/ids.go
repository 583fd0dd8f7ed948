// This node gives out unique ids, and saves its progress once a second. docs/hunt.md finds its bug.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"sync"
	"time"
)

type progress struct{ Next, Saved int }

var (
	mutex sync.Mutex
	state progress
)

func generate() int {
	mutex.Lock()
	defer mutex.Unlock()
	state.Next++
	return state.Next
}

func checkpoint() {
	for range time.Tick(time.Second) {
		mutex.Lock()
		snapshot := state
		mutex.Unlock()
		os.WriteFile(os.Getenv("GLOMERS_STORAGE")+"/next", []byte(fmt.Sprintln(snapshot.Next)), 0o644)
		time.Sleep(5 * time.Millisecond) // This stands for a slow disk.
		snapshot.Saved = snapshot.Next
		mutex.Lock()
		state = snapshot
		mutex.Unlock()
		fmt.Fprintln(os.Stderr, "saved", snapshot.Saved)
	}
}

func main() {
	go checkpoint()
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var request struct {
			Src, Dest string
			Body      map[string]any
		}
		json.Unmarshal(lines.Bytes(), &request)
		body := map[string]any{"type": fmt.Sprint(request.Body["type"], "_ok"), "in_reply_to": request.Body["msg_id"]}
		if request.Body["type"] == "generate" {
			body["id"] = generate()
		}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": request.Dest, "dest": request.Src, "body": body})
	}
}
