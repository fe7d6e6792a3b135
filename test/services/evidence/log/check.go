// Checks a log with the code of Go's checksum database, which shares nothing with ours:
// its signature, each entry, and that it continues an earlier checkpoint.
package main

import (
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

type folder string

func (folder) Height() int                                    { return 8 }
func (folder) SaveTiles(_ []tlog.Tile, _ [][]byte)            {}
func (f folder) ReadTiles(tiles []tlog.Tile) ([][]byte, error) {
	var all [][]byte
	for _, tile := range tiles {
		// Go's own database has the height in its paths
		data, err := os.ReadFile(filepath.Join(string(f), strings.Replace(tile.Path(), "tile/8/", "tile/", 1)))
		if err != nil {
			full := tile
			full.W = 256
			data, err = os.ReadFile(filepath.Join(string(f), strings.Replace(full.Path(), "tile/8/", "tile/", 1)))
			if err != nil {
				return nil, err
			}
			data = data[:tile.W*tlog.HashSize]
		}
		all = append(all, data)
	}
	return all, nil
}

func must[T any](value T, err error) T {
	if err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	return value
}

func open(file, key string) tlog.Tree {
	signed := must(note.Open(must(os.ReadFile(file)), note.VerifierList(must(note.NewVerifier(key)))))
	lines := strings.Split(signed.Text, "\n")
	tree := tlog.Tree{N: must(strconv.ParseInt(lines[1], 10, 64))}
	copy(tree.Hash[:], must(base64.StdEncoding.DecodeString(lines[2])))
	return tree
}

func main() {
	log, key, earlier := os.Args[1], os.Args[2], os.Args[3]
	tree, before := open(filepath.Join(log, "checkpoint"), key), open(earlier, key)
	hashes := tlog.TileHashReader(tree, folder(log))
	for at := int64(0); at < tree.N; {
		tile := tlog.Tile{H: 8, L: 0, N: at / 256, W: int(min(256, tree.N-at/256*256))}
		name := strings.Replace(tile.Path(), "tile/8/0/", "tile/entries/", 1)
		for data := must(os.ReadFile(filepath.Join(log, name))); len(data) > 0; at++ {
			length := int(binary.BigEndian.Uint16(data))
			entry := data[2 : 2+length]
			proof := must(tlog.ProveRecord(tree.N, at, hashes))
			must(0, tlog.CheckRecord(proof, tree.N, tree.Hash, at, tlog.RecordHash(entry)))
			data = data[2+length:]
		}
	}
	proof := must(tlog.ProveTree(tree.N, before.N, hashes))
	must(0, tlog.CheckTree(proof, tree.N, tree.Hash, before.N, before.Hash))
	fmt.Printf("%d entries, %d of them before\n", tree.N, before.N)
}

func min(a, b int64) int64 {
	if a < b {
		return a
	}
	return b
}
