// A node for unique-ids with a goroutine for each request. The first argument names a planted race, and "fixed" as the
// second one removes it.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync"
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

var (
	fixed         = len(os.Args) > 2 && os.Args[2] == "fixed"
	mutex, second sync.Mutex
	output        sync.Mutex
	counter       int
	counts        = map[string]int{}
	issued        []string
)

// guard locks the mutex only in the fixed node. The caller defers the result.
func guard() func() {
	if !fixed {
		return func() {}
	}
	mutex.Lock()
	return mutex.Unlock
}

func fromMap(client string) string {
	defer guard()()
	counts[client]++
	return fmt.Sprint(client, "-", counts[client])
}

func fromCounter(string) string {
	defer guard()()
	id := counter
	counter = id + 1
	return fmt.Sprint(id)
}

func fromSlice(client string) string {
	defer guard()()
	issued = append(issued, client)
	return fmt.Sprint(len(issued))
}

func checkThenAct(string) string {
	mutex.Lock()
	id := counter
	if !fixed {
		mutex.Unlock()
		mutex.Lock()
	}
	counter = id + 1
	mutex.Unlock()
	return fmt.Sprint(id)
}

func lockOrder(client string) string {
	outer, inner := &mutex, &second
	if !fixed && client[len(client)-1]%2 == 0 {
		outer, inner = inner, outer
	}
	outer.Lock()
	defer outer.Unlock()
	inner.Lock()
	defer inner.Unlock()
	counter++
	return fmt.Sprint(counter)
}

func handle(request message, nextID func(client string) string) {
	body := map[string]any{"type": fmt.Sprint(request.Body["type"], "_ok"), "in_reply_to": request.Body["msg_id"]}
	if request.Body["type"] == "generate" {
		body["id"] = request.Dest + "-" + nextID(request.Src)
	}
	line, _ := json.Marshal(message{request.Dest, request.Src, body})
	output.Lock()
	defer output.Unlock()
	fmt.Println(string(line))
}

func main() {
	races := map[string]func(string) string{
		"map": fromMap, "counter": fromCounter, "slice": fromSlice, "check-then-act": checkThenAct, "lock-order": lockOrder,
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var request message
		if err := json.Unmarshal(lines.Bytes(), &request); err != nil {
			log.Fatal(err)
		}
		go handle(request, races[os.Args[1]])
	}
}
