// Mistake: Its goroutines capture the loop variable, so they all gossip to the last peer.
//
// The build constraint keeps the loop variables of Go before 1.22.

//go:build go1.19

package main

import (
	"encoding/json"
	"os"
	"sync"
)

type object = map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body object `json:"body"`
}

var (
	outputLock sync.Mutex
	seen       = []any{}
	peers      []string
)

func send(src, dest string, body object) {
	outputLock.Lock()
	defer outputLock.Unlock()
	json.NewEncoder(os.Stdout).Encode(message{src, dest, body})
}

func handle(request message) {
	body := request.Body
	reply := object{"type": body["type"].(string) + "_ok", "in_reply_to": body["msg_id"]}
	switch body["type"] {
	case "init":
		for _, node := range body["node_ids"].([]any) {
			if node != request.Dest {
				peers = append(peers, node.(string))
			}
		}
	case "broadcast":
		seen = append(seen, body["message"])
		for _, peer := range peers {
			go func() {
				send(request.Dest, peer, object{"type": "gossip", "message": body["message"]})
			}()
		}
	case "gossip":
		seen = append(seen, body["message"])
		return
	case "read":
		reply["messages"] = seen
	}
	send(request.Dest, request.Src, reply)
}

func main() {
	for input := json.NewDecoder(os.Stdin); ; {
		var request message
		if input.Decode(&request) != nil {
			return
		}
		handle(request)
	}
}
