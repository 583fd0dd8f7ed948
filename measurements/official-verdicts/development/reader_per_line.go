// Mistake: It makes a new buffered reader for each line of stdin.
//
// Whatever the old reader had read beyond its line is lost.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"os"
)

type object = map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body object `json:"body"`
}

func main() {
	for count := 0; ; count++ {
		line, err := bufio.NewReader(os.Stdin).ReadBytes('\n')
		if err != nil {
			return
		}
		var request message
		if err := json.Unmarshal(line, &request); err != nil {
			log.Printf("skipping %q: %v", line, err)
			continue
		}
		reply := object{"type": request.Body["type"].(string) + "_ok", "in_reply_to": request.Body["msg_id"]}
		if request.Body["type"] == "generate" {
			reply["id"] = fmt.Sprintf("%s-%d", request.Dest, count)
		}
		json.NewEncoder(os.Stdout).Encode(message{request.Dest, request.Src, reply})
	}
}
