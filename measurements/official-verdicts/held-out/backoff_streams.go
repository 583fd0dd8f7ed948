// Oddity: One goroutine for each peer streams the node's log to it, and backs off with jitter while the peer is silent.
package main

import (
	"encoding/json"
	"math/rand"
	"os"
	"sync"
	"time"
)

type object = map[string]any

type message struct {
	Src  string
	Body struct {
		Type    string
		MsgID   int      `json:"msg_id"`
		NodeID  string   `json:"node_id"`
		NodeIDs []string `json:"node_ids"`
		Message json.RawMessage
		Entries []json.RawMessage
		End     int
	}
}

type node struct {
	name    string
	changed *sync.Cond
	own     []json.RawMessage // What clients gave to this node. Guarded by changed.L.
	all     map[string]json.RawMessage
	acks    map[string]chan int
	writing sync.Mutex
}

func (n *node) send(dest string, body object) {
	n.writing.Lock()
	defer n.writing.Unlock()
	json.NewEncoder(os.Stdout).Encode(object{"src": n.name, "dest": dest, "body": body})
}

func (n *node) stream(peer string, acks <-chan int) {
	const shortest, longest = 250 * time.Millisecond, time.Second
	patience, confirmed := shortest, 0
	for {
		n.changed.L.Lock()
		for len(n.own) == confirmed {
			n.changed.Wait()
		}
		entries := n.own[confirmed:]
		n.changed.L.Unlock()
		n.send(peer, object{"type": "entries", "entries": entries, "end": confirmed + len(entries)})
		select {
		case end := <-acks:
			if end > confirmed {
				confirmed = end
			}
			patience = shortest
		case <-time.After(patience + time.Duration(rand.Int63n(int64(patience/4)))):
			if patience < longest {
				patience *= 2
			}
		}
	}
}

func (n *node) handle(m message) {
	reply := object{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.MsgID}
	switch m.Body.Type {
	case "init":
		n.name = m.Body.NodeID
		for _, peer := range m.Body.NodeIDs {
			if peer != n.name {
				n.acks[peer] = make(chan int, 16)
				go n.stream(peer, n.acks[peer])
			}
		}
	case "topology":
	case "broadcast":
		n.all[string(m.Body.Message)] = m.Body.Message
		n.changed.L.Lock()
		n.own = append(n.own, m.Body.Message)
		n.changed.L.Unlock()
		n.changed.Broadcast()
	case "read":
		values := make([]json.RawMessage, 0, len(n.all))
		for _, value := range n.all {
			values = append(values, value)
		}
		reply["messages"] = values
	case "entries":
		for _, value := range m.Body.Entries {
			n.all[string(value)] = value
		}
		reply = object{"type": "received", "end": m.Body.End}
	case "received":
		select {
		case n.acks[m.Src] <- m.Body.End:
		default:
		}
		return
	default:
		reply["type"], reply["code"] = "error", 10
	}
	n.send(m.Src, reply)
}

func main() {
	n := node{changed: sync.NewCond(&sync.Mutex{}), all: map[string]json.RawMessage{}, acks: map[string]chan int{}}
	for in := json.NewDecoder(os.Stdin); ; {
		var m message
		if in.Decode(&m) != nil {
			return
		}
		n.handle(m)
	}
}
