// Mistake: It turns the body of a request into the reply, as in echo, and so leaves a field in broadcast_ok.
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

func main() {
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	seen := []any{}
	for {
		var request message
		if input.Decode(&request) != nil {
			return
		}
		body := request.Body
		switch body["type"] {
		case "init", "topology":
			body = object{"type": body["type"], "msg_id": body["msg_id"]}
		case "broadcast":
			seen = append(seen, body["message"])
		case "read":
			body["messages"] = seen
		}
		body["type"], body["in_reply_to"] = body["type"].(string)+"_ok", body["msg_id"]
		output.Encode(message{request.Dest, request.Src, body})
	}
}
