// Oddity: It writes a new value to seq-kv before each read, which makes the read current.
package main

import (
	"bufio"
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
	lock    sync.Mutex
	nodeID  string
	lastID  float64
	pending = map[float64]chan object{}
)

func send(dest string, body object) {
	lock.Lock()
	defer lock.Unlock()
	json.NewEncoder(os.Stdout).Encode(message{nodeID, dest, body})
}

func call(dest string, body object) object {
	answer := make(chan object, 1)
	lock.Lock()
	lastID++
	body["msg_id"] = lastID
	pending[lastID] = answer
	lock.Unlock()
	send(dest, body)
	return <-answer
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var received message
		if err := json.Unmarshal(lines.Bytes(), &received); err != nil {
			panic(err)
		}
		lock.Lock()
		nodeID = received.Dest
		if id, isReply := received.Body["in_reply_to"].(float64); isReply {
			pending[id] <- received.Body
			delete(pending, id)
		} else {
			go func() {
				reply := object{"type": received.Body["type"].(string) + "_ok", "in_reply_to": received.Body["msg_id"]}
				handle(received.Body, reply)
				send(received.Src, reply)
			}()
		}
		lock.Unlock()
	}
}

func read() float64 {
	value, _ := call("seq-kv", object{"type": "read", "key": "counter"})["value"].(float64)
	return value
}

func add(delta float64) {
	for {
		value := read()
		swap := object{"type": "cas", "key": "counter", "from": value, "to": value + delta, "create_if_not_exists": true}
		if call("seq-kv", swap)["type"] == "cas_ok" {
			return
		}
	}
}

func handle(request, reply object) {
	switch request["type"] {
	case "add":
		add(request["delta"].(float64))
	case "read":
		lock.Lock()
		lastID++
		unique := []any{nodeID, lastID}
		lock.Unlock()
		call("seq-kv", object{"type": "write", "key": "barrier", "value": unique})
		reply["value"] = read()
	}
}
