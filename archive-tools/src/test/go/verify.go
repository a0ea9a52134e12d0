// Checks a seal's files with Go's own code for transparency logs, and with none of Tallystick's.
//
//	verify PUBLIC_KEY KEPT_CHECKPOINT FILE...
//
// It prints "ok" or "refused" for each checkpoint, proof of an event, or consistency proof.
// The kept checkpoint may be of an earlier generation.
package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

// The leaf of a trade, as docs/operating/seal.md lays it out.
const tradeLeaf, tradeParts = 143, 47

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func tree(key note.Verifier, text string) tlog.Tree {
	lines := strings.Split(must(note.Open([]byte(text), note.VerifierList(key))).Text, "\n")
	if lines[0] != key.Name() {
		panic("another origin")
	}
	return tlog.Tree{N: must(strconv.ParseInt(lines[1], 10, 64)), Hash: must(tlog.ParseHash(lines[2]))}
}

// The same Ed25519 key under the origin of a checkpoint: a restore changes the origin, and carries the tree over.
func keyFor(publicKey, checkpoint string) note.Verifier {
	origin, _, _ := strings.Cut(checkpoint, "\n")
	raw := must(base64.StdEncoding.DecodeString(strings.SplitN(publicKey, "+", 3)[2]))
	return must(note.NewVerifier(must(note.NewEd25519VerifierKey(origin, raw[1:]))))
}

func hashes(lines []string) (all []tlog.Hash) {
	for _, line := range lines {
		all = append(all, must(tlog.ParseHash(line)))
	}
	return all
}

func check(key note.Verifier, kept tlog.Tree, text string) (err error) {
	defer func() {
		if problem := recover(); problem != nil {
			err = fmt.Errorf("%v", problem)
		}
	}()
	head, checkpoint, _ := strings.Cut(text, "\n\n")
	lines := strings.Split(head, "\n")
	switch {
	case strings.HasPrefix(head, "old "):
		now := tree(key, checkpoint)
		return tlog.CheckTree(hashes(lines[1:]), now.N, now.Hash, kept.N, kept.Hash)
	case lines[0] == "c2sp.org/tlog-proof@v1":
		now := tree(key, checkpoint)
		leaf := must(base64.StdEncoding.DecodeString(strings.TrimPrefix(lines[1], "extra ")))
		if leaf[1] == 1 {
			opened := sha256.Sum256(leaf[tradeLeaf+1:])
			if !bytes.HasPrefix(leaf[tradeParts+sha256.Size*int(leaf[tradeLeaf]):], opened[:]) {
				return errors.New("the trade has another part")
			}
			leaf = leaf[:tradeLeaf]
		}
		index := must(strconv.ParseInt(strings.TrimPrefix(lines[2], "index "), 10, 64))
		return tlog.CheckRecord(hashes(lines[3:]), now.N, now.Hash, index, tlog.RecordHash(leaf))
	}
	tree(key, text)
	return nil
}

func main() {
	if len(os.Args) < 4 {
		log.Fatal("usage: verify PUBLIC_KEY KEPT_CHECKPOINT FILE...")
	}
	publicKey := strings.TrimSpace(string(must(os.ReadFile(os.Args[1]))))
	key := must(note.NewVerifier(publicKey))
	keptText := string(must(os.ReadFile(os.Args[2])))
	kept := tree(keyFor(publicKey, keptText), keptText)
	for _, file := range os.Args[3:] {
		if check(key, kept, string(must(os.ReadFile(file)))) == nil {
			fmt.Println("ok")
		} else {
			fmt.Println("refused")
		}
	}
}
