// A node for all Gossip Glomers challenges, which sends few messages.
//
// Each change is an entry in a log. All nodes share their entries with the first one, which shares them with the others. Only the first
// one has the queues of kafka. The others pass requests for them on to it.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"sync"
	"time"
)

type body = map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

// An entry is a number that was broadcast or added, or the writes of a transaction.
type entry struct {
	ID     string          `json:"id"`
	Time   int             `json:"time"`
	Number float64         `json:"number"`
	Writes map[int]float64 `json:"writes,omitempty"`
	from   string
}

// A peer gets the entries of the log. Those before confirmed have arrived, and those before sent are on their way.
type peer struct {
	confirmed, sent int
	waitingSince    time.Time
}

type register struct {
	value float64
	last  entry
}

const (
	interval = 200 * time.Millisecond
	patience = time.Second
)

var (
	mutex       sync.Mutex
	out         = json.NewEncoder(os.Stdout)
	self, first string
	lastID      int

	peers     = map[string]*peer{}
	log       []entry
	known     = map[string]bool{}
	clock     int
	numbers   = []float64{}
	sum       float64
	registers = map[int]register{}

	broadcasts bool
	queues     = map[string][]any{}
	committed  = body{}
	passedOn   = map[float64]message{}
)

func send(dest string, b body) { _ = out.Encode(message{self, dest, b}) }

func reply(request message, kind string, b body) {
	b["type"], b["in_reply_to"] = kind, request.Body["msg_id"]
	send(request.Src, b)
}

func nextID() string {
	lastID++
	return fmt.Sprint(self, "-", lastID)
}

func add(e entry) {
	if known[e.ID] {
		return
	}
	known[e.ID] = true
	log = append(log, e)
	if e.Time > clock {
		clock = e.Time
	}
	if e.Writes == nil {
		numbers = append(numbers, e.Number)
		sum += e.Number
	}
	for key, value := range e.Writes {
		last := registers[key].last
		if e.Time > last.Time || e.Time == last.Time && e.ID > last.ID {
			registers[key] = register{value, e}
		}
	}
}

// Sends a peer the entries that it may not have.
func share(id string) {
	p := peers[id]
	if p.confirmed < p.sent && time.Since(p.waitingSince) > patience {
		p.sent = p.confirmed
	}
	var entries []entry
	for _, e := range log[p.sent:] {
		if e.from != id {
			entries = append(entries, e)
		}
	}
	if entries != nil {
		send(id, body{"type": "share", "from": p.sent, "to": len(log), "entries": entries})
		if p.sent == p.confirmed {
			p.waitingSince = time.Now()
		}
		p.sent = len(log)
	}
}

func shareForever() {
	for range time.Tick(interval) {
		mutex.Lock()
		for id := range peers {
			share(id)
		}
		mutex.Unlock()
	}
}

func begin(b body) {
	self = b["node_id"].(string)
	ids := b["node_ids"].([]any)
	first = ids[0].(string)
	for _, id := range ids {
		if id != self && (self == first || id == first) {
			peers[id.(string)] = &peer{}
		}
	}
	if len(peers) > 0 {
		go shareForever()
	}
}

// Fills in what the transaction reads.
func transact(steps []any) {
	writes := map[int]float64{}
	for _, each := range steps {
		step := each.([]any)
		key := int(step[1].(float64))
		if step[0] == "w" {
			writes[key] = step[2].(float64)
		} else if value, ok := writes[key]; ok {
			step[2] = value
		} else if found, ok := registers[key]; ok {
			step[2] = found.value
		}
	}
	if len(writes) > 0 {
		add(entry{ID: nextID(), Time: clock + 1, Writes: writes})
	}
}

func poll(offsets body) body {
	found := body{}
	for key, offset := range offsets {
		pairs := [][]any{}
		for i := int(offset.(float64)); i < len(queues[key]); i++ {
			pairs = append(pairs, []any{i, queues[key][i]})
		}
		found[key] = pairs
	}
	return found
}

func committedOf(keys []any) body {
	found := body{}
	for _, key := range keys {
		if offset, ok := committed[key.(string)]; ok {
			found[key.(string)] = offset
		}
	}
	return found
}

func passOn(m message) {
	lastID++
	id := float64(lastID)
	passedOn[id] = message{m.Src, m.Dest, body{"msg_id": m.Body["msg_id"]}}
	m.Body["msg_id"] = id
	send(first, m.Body)
}

func handle(m message) {
	b := m.Body
	switch kind := b["type"].(string); kind {
	case "init":
		begin(b)
		reply(m, "init_ok", body{})
	case "echo":
		reply(m, "echo_ok", body{"echo": b["echo"]})
	case "generate":
		reply(m, "generate_ok", body{"id": nextID()})
	case "topology":
		broadcasts = true
		reply(m, "topology_ok", body{})
	case "broadcast":
		add(entry{ID: nextID(), Number: b["message"].(float64)})
		if self != first {
			share(first)
		}
		reply(m, "broadcast_ok", body{})
	case "add":
		add(entry{ID: nextID(), Number: b["delta"].(float64)})
		reply(m, "add_ok", body{})
	case "read":
		if broadcasts {
			reply(m, "read_ok", body{"messages": numbers})
		} else {
			reply(m, "read_ok", body{"value": sum})
		}
	case "txn":
		transact(b["txn"].([]any))
		reply(m, "txn_ok", body{"txn": b["txn"]})
	case "share":
		var entries []entry
		text, _ := json.Marshal(b["entries"])
		_ = json.Unmarshal(text, &entries)
		for _, e := range entries {
			e.from = m.Src
			add(e)
		}
		send(m.Src, body{"type": "shared", "from": b["from"], "to": b["to"]})
	case "shared":
		p := peers[m.Src]
		from, to := int(b["from"].(float64)), int(b["to"].(float64))
		if from <= p.confirmed && p.confirmed < to {
			p.confirmed, p.waitingSince = to, time.Now()
		}
	default:
		handleQueue(m, kind)
	}
}

func handleQueue(m message, kind string) {
	b := m.Body
	id, isReply := b["in_reply_to"].(float64)
	switch {
	case isReply:
		reply(passedOn[id], kind, b)
		delete(passedOn, id)
	case self != first:
		passOn(m)
	case kind == "send":
		key := b["key"].(string)
		queues[key] = append(queues[key], b["msg"])
		reply(m, "send_ok", body{"offset": len(queues[key]) - 1})
	case kind == "poll":
		reply(m, "poll_ok", body{"msgs": poll(b["offsets"].(body))})
	case kind == "commit_offsets":
		for key, offset := range b["offsets"].(body) {
			committed[key] = offset
		}
		reply(m, "commit_offsets_ok", body{})
	case kind == "list_committed_offsets":
		reply(m, "list_committed_offsets_ok", body{"offsets": committedOf(b["keys"].([]any))})
	}
}

func main() {
	in := json.NewDecoder(bufio.NewReader(os.Stdin))
	for {
		var m message
		if in.Decode(&m) != nil {
			return
		}
		mutex.Lock()
		handle(m)
		mutex.Unlock()
	}
}
