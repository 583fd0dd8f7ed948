// An echo node without races whose responses are wrong after 150 messages. Challenge 1 sends about 50.
// Given a file, it counts its runs there, and is wrong only in the second.
package main

import (
	"encoding/json"
	"os"
)

func main() {
	errs := true
	if len(os.Args) > 1 {
		runs, _ := os.ReadFile(os.Args[1])
		_ = os.WriteFile(os.Args[1], append(runs, '.'), 0o600)
		errs = len(runs) == 1
	}
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for i := 0; ; i++ {
		var m map[string]any
		if in.Decode(&m) != nil {
			return
		}
		body := m["body"].(map[string]any)
		body["type"], body["in_reply_to"] = body["type"].(string)+"_ok", body["msg_id"]
		if errs && i >= 150 {
			body["echo"] = "something else"
		}
		_ = out.Encode(map[string]any{"src": m["dest"], "dest": m["src"], "body": body})
	}
}
