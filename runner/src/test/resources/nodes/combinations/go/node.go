// A Maelstrom node for unique-ids. The class Program of the package combinations says how it behaves.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"sync"
	"syscall"
)

const mainMark = "sound"

var (
	compiled        string
	lock            sync.Mutex
	counter         int
	isWrong, isRacy bool
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

func reply(request message, body map[string]any) {
	body["in_reply_to"] = request.Body["msg_id"]
	line, _ := json.Marshal(message{request.Dest, request.Src, body})
	fmt.Println(string(line))
}

func count() int {
	if !isRacy {
		lock.Lock()
		defer lock.Unlock()
	}
	value := counter
	for i := 0; i < 10; i++ {
		syscall.Access("/", 0)
	}
	counter = value + 1
	return value
}

func generate(request message) {
	value := count()
	if isWrong {
		value = 0
	}
	reply(request, map[string]any{"type": "generate_ok", "id": fmt.Sprint(request.Dest, "-", value)})
}

func argument(name string) string {
	for i, word := range os.Args[:len(os.Args)-1] {
		if word == name {
			return os.Args[i+1]
		}
	}
	return ""
}

func readData() string {
	path := argument("--data") + os.Getenv("DATA")
	if path == "" {
		return ""
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return "unreadable"
	}
	return string(data)
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var request message
		json.Unmarshal(lines.Bytes(), &request)
		switch request.Body["type"] {
		case "init":
			setting := fmt.Sprintf("nodes=%d argument=%s variable=%s compiled=%s",
				len(request.Body["node_ids"].([]any)), argument("--setting"), os.Getenv("SETTING"), compiled)
			marks := fmt.Sprintf("main=[%s] imported=[%s] data=[%s]", mainMark, imported, readData())
			isWrong = strings.Contains(marks, "[wrong if "+setting+"]")
			isRacy = strings.Contains(marks, "[racy if "+setting+"]")
			fmt.Fprintln(os.Stderr, "started with", setting, marks)
			reply(request, map[string]any{"type": "init_ok"})
		case "generate":
			go generate(request)
		default:
			reply(request, map[string]any{"type": "error", "code": 10})
		}
	}
}
