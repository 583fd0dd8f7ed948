// Mistake: It answers a poll with null where an empty list is due, because Go encodes a nil slice so.
//
// Maelstrom tolerates this.
package main

import (
	"encoding/json"
	"os"
)

type object = map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body object `json:"body"`
}

var (
	logs      = map[string][]any{}
	committed = map[string]float64{}
)

func handle(request, reply object) {
	switch request["type"] {
	case "send":
		key := request["key"].(string)
		reply["offset"] = len(logs[key])
		logs[key] = append(logs[key], request["msg"])
	case "poll":
		messages := object{}
		for key, start := range request["offsets"].(object) {
			var entries [][]any
			for offset := int(start.(float64)); offset < len(logs[key]); offset++ {
				entries = append(entries, []any{offset, logs[key][offset]})
			}
			messages[key] = entries
		}
		reply["msgs"] = messages
	case "commit_offsets":
		for key, offset := range request["offsets"].(object) {
			if offset.(float64) >= committed[key] {
				committed[key] = offset.(float64)
			}
		}
	case "list_committed_offsets":
		offsets := object{}
		for _, key := range request["keys"].([]any) {
			if offset, found := committed[key.(string)]; found {
				offsets[key.(string)] = offset
			}
		}
		reply["offsets"] = offsets
	}
}

func main() {
	for input := json.NewDecoder(os.Stdin); ; {
		var request message
		if input.Decode(&request) != nil {
			return
		}
		reply := object{"type": request.Body["type"].(string) + "_ok", "in_reply_to": request.Body["msg_id"]}
		handle(request.Body, reply)
		json.NewEncoder(os.Stdout).Encode(message{request.Dest, request.Src, reply})
	}
}
