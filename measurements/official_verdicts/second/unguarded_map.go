// Mistake: Its goroutines share a map without a mutex.
//
// Go's runtime ends the process when one goroutine iterates over the map while another writes to it.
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
	seen       = map[float64]bool{}
	peers      []string
)

func send(src, dest string, body object) {
	outputLock.Lock()
	defer outputLock.Unlock()
	json.NewEncoder(os.Stdout).Encode(message{src, dest, body})
}

func values() []float64 {
	all := []float64{}
	for value := range seen {
		all = append(all, value)
	}
	return all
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
		seen[body["message"].(float64)] = true
		for _, peer := range peers {
			send(request.Dest, peer, object{"type": "gossip", "messages": values()})
		}
	case "gossip":
		for _, value := range body["messages"].([]any) {
			seen[value.(float64)] = true
		}
		return
	case "read":
		reply["messages"] = values()
	}
	send(request.Dest, request.Src, reply)
}

func main() {
	for input := json.NewDecoder(os.Stdin); ; {
		var request message
		if input.Decode(&request) != nil {
			return
		}
		go handle(request)
	}
}
