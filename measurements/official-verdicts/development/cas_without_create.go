// Mistake: It expects a compare-and-set on lin-kv to create a missing key.
//
// Without create_if_not_exists, the first append to each log fails, and so no log ever exists.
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

func readLog(key string) []any {
	log, _ := call("lin-kv", object{"type": "read", "key": "log-" + key})["value"].([]any)
	return log
}

func appendTo(key string, value any, reply object) {
	for {
		log := readLog(key)
		answer := call("lin-kv", object{"type": "cas", "key": "log-" + key, "from": log, "to": append(log, value)})
		if answer["type"] == "cas_ok" {
			reply["offset"] = len(log)
			return
		}
		if answer["code"] != 22.0 {
			reply["type"], reply["code"], reply["text"] = "error", answer["code"], answer["text"]
			return
		}
	}
}

func handle(request, reply object) {
	switch request["type"] {
	case "send":
		appendTo(request["key"].(string), request["msg"], reply)
	case "poll":
		messages := map[string][][]any{}
		for key, start := range request["offsets"].(object) {
			for offset, value := range readLog(key) {
				if float64(offset) >= start.(float64) {
					messages[key] = append(messages[key], []any{offset, value})
				}
			}
		}
		reply["msgs"] = messages
	case "commit_offsets":
		for key, offset := range request["offsets"].(object) {
			call("lin-kv", object{"type": "write", "key": "committed-" + key, "value": offset})
		}
	case "list_committed_offsets":
		offsets := object{}
		for _, key := range request["keys"].([]any) {
			if offset, found := call("lin-kv", object{"type": "read", "key": "committed-" + key.(string)})["value"]; found {
				offsets[key.(string)] = offset
			}
		}
		reply["offsets"] = offsets
	}
}
