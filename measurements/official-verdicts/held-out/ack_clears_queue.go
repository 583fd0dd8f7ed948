// Mistake: An acknowledgement empties the peer's whole queue, with the values that joined it while the batch was under way.
package main

import (
	"encoding/json"
	"os"
	"sync"
	"time"
)

type message struct {
	Src  string
	Body struct {
		Type     string
		MsgID    int    `json:"msg_id"`
		NodeID   string `json:"node_id"`
		Topology map[string][]string
		Message  int
		Batch    []int
	}
}

var (
	mu        sync.Mutex
	self      string
	neighbors []string
	seen      = map[int]bool{}
	values    = []int{}
	queues    = map[string][]int{}
	out       = json.NewEncoder(os.Stdout)
)

func send(dest string, body map[string]any) {
	out.Encode(map[string]any{"src": self, "dest": dest, "body": body})
}

func learn(from string, batch ...int) {
	for _, value := range batch {
		if seen[value] {
			continue
		}
		seen[value] = true
		values = append(values, value)
		for _, peer := range neighbors {
			if peer != from {
				queues[peer] = append(queues[peer], value)
			}
		}
	}
}

func flush() {
	id := 0
	for range time.Tick(300 * time.Millisecond) {
		mu.Lock()
		for peer, queue := range queues {
			id++
			send(peer, map[string]any{"type": "batch", "msg_id": id, "batch": queue})
		}
		mu.Unlock()
	}
}

func handle(m message) {
	mu.Lock()
	defer mu.Unlock()
	reply := map[string]any{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.MsgID}
	switch m.Body.Type {
	case "init":
		self = m.Body.NodeID
	case "topology":
		neighbors = m.Body.Topology[self]
	case "broadcast":
		learn(m.Src, m.Body.Message)
	case "batch":
		learn(m.Src, m.Body.Batch...)
	case "read":
		reply["messages"] = values
	case "batch_ok":
		delete(queues, m.Src)
		return
	}
	send(m.Src, reply)
}

func main() {
	go flush()
	in := json.NewDecoder(os.Stdin)
	for {
		var m message
		if in.Decode(&m) != nil {
			return
		}
		handle(m)
	}
}
