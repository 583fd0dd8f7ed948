// Mistake: It holds a transaction's writes back until the commit, and the transaction's own reads do not look at them.
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"sync"
)

type request struct {
	Src, Dest string
	Body      struct {
		Type  string
		MsgID int `json:"msg_id"`
		Txn   [][3]any
	}
}

type store struct {
	sync.Mutex
	data map[any]any
}

func (s *store) run(txn [][3]any) [][3]any {
	s.Lock()
	defer s.Unlock()
	writes := map[any]any{}
	for i, op := range txn {
		if op[0] == "w" {
			writes[op[1]] = op[2]
		} else {
			txn[i][2] = s.data[op[1]]
		}
	}
	for key, value := range writes {
		s.data[key] = value
	}
	return txn
}

func main() {
	db := store{data: map[any]any{}}
	out := log.New(os.Stdout, "", 0)
	var handlers sync.WaitGroup
	for in := bufio.NewScanner(os.Stdin); in.Scan(); {
		var r request
		if err := json.Unmarshal(in.Bytes(), &r); err != nil {
			log.Fatal(err)
		}
		handlers.Add(1)
		go func() {
			defer handlers.Done()
			body := map[string]any{"type": r.Body.Type + "_ok", "in_reply_to": r.Body.MsgID}
			if r.Body.Type == "txn" {
				body["txn"] = db.run(r.Body.Txn)
			}
			line, _ := json.Marshal(map[string]any{"src": r.Dest, "dest": r.Src, "body": body})
			out.Print(string(line))
		}()
	}
	handlers.Wait()
}
