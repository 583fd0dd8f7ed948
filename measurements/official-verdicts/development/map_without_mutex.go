// Mistake: Each message gets a goroutine, and they share a map without a mutex.
package main

import (
	"bufio"
	"encoding/json"
	"os"
	"sync"
)

type message struct {
	Src  string                 `json:"src"`
	Dest string                 `json:"dest"`
	Body map[string]interface{} `json:"body"`
}

var (
	out        sync.Mutex
	me         string
	neighbours []interface{}
	seen       = map[float64]bool{}
)

func send(dest string, body map[string]interface{}) {
	line, _ := json.Marshal(message{me, dest, body})
	out.Lock()
	defer out.Unlock()
	os.Stdout.Write(append(line, '\n'))
}

func handle(m message) {
	kind := m.Body["type"].(string)
	reply := map[string]interface{}{"type": kind + "_ok", "in_reply_to": m.Body["msg_id"]}
	switch kind {
	case "init":
		me = m.Body["node_id"].(string)
	case "topology":
		neighbours = m.Body["topology"].(map[string]interface{})[me].([]interface{})
	case "broadcast":
		value := m.Body["message"].(float64)
		if !seen[value] {
			seen[value] = true
			for _, n := range neighbours {
				if n != m.Src {
					send(n.(string), map[string]interface{}{"type": "broadcast", "message": value})
				}
			}
		}
	case "read":
		values := []float64{}
		for value := range seen {
			values = append(values, value)
		}
		reply["messages"] = values
	}
	if m.Body["msg_id"] != nil {
		send(m.Src, reply)
	}
}

func main() {
	in := bufio.NewScanner(os.Stdin)
	for in.Scan() {
		var m message
		json.Unmarshal(in.Bytes(), &m)
		go handle(m)
	}
}
