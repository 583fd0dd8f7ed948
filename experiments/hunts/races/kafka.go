// A node for challenge 5a as a student might write it: each request has a goroutine, and the map of logs has no lock.
// The argument "fixed" adds the lock.
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"sync"
)

type message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

type request struct {
	Type    string
	ID      int `json:"msg_id"`
	Key     string
	Msg     int
	Keys    []string
	Offsets map[string]int
}

var (
	fixed         = len(os.Args) > 1 && os.Args[1] == "fixed"
	mutex, output sync.Mutex
	logs          = map[string][]int{}
	committed     = map[string]int{}
)

func respond(r request) map[string]any {
	if fixed {
		mutex.Lock()
		defer mutex.Unlock()
	}
	body := map[string]any{"type": r.Type + "_ok", "in_reply_to": r.ID}
	switch r.Type {
	case "send":
		logs[r.Key] = append(logs[r.Key], r.Msg)
		body["offset"] = len(logs[r.Key]) - 1
	case "poll":
		polled := map[string][][2]int{}
		for key, from := range r.Offsets {
			for offset := from; offset < len(logs[key]); offset++ {
				polled[key] = append(polled[key], [2]int{offset, logs[key][offset]})
			}
		}
		body["msgs"] = polled
	case "commit_offsets":
		for key, offset := range r.Offsets {
			if offset > committed[key] {
				committed[key] = offset
			}
		}
	case "list_committed_offsets":
		offsets := map[string]int{}
		for _, key := range r.Keys {
			if offset, ok := committed[key]; ok {
				offsets[key] = offset
			}
		}
		body["offsets"] = offsets
	}
	return body
}

func handle(m message) {
	var r request
	if err := json.Unmarshal(m.Body, &r); err != nil {
		log.Fatal(err)
	}
	body, _ := json.Marshal(respond(r))
	line, _ := json.Marshal(message{m.Dest, m.Src, body})
	output.Lock()
	defer output.Unlock()
	os.Stdout.Write(append(line, '\n'))
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var m message
		if err := json.Unmarshal(lines.Bytes(), &m); err != nil {
			log.Fatal(err)
		}
		go handle(m)
	}
}
