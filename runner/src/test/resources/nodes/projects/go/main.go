package main

import (
	"encoding/json"
	"fmt"
	"os"
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

func main() {
	for input := json.NewDecoder(os.Stdin); ; {
		var asked message
		if input.Decode(&asked) != nil {
			return
		}
		body := map[string]any{"type": fmt.Sprint(asked.Body["type"], "_ok"), "in_reply_to": asked.Body["msg_id"]}
		if echo, ok := asked.Body["echo"]; ok {
			body["echo"] = echo
		}
		json.NewEncoder(os.Stdout).Encode(message{asked.Dest, asked.Src, body})
	}
}
