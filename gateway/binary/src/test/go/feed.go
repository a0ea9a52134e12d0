package main

import (
	"encoding/binary"
	"hash/crc32"
	"sort"

	feed "client/org_tallystick_codecs_feed"
	gateway "client/org_tallystick_codecs_gateway"
)

var marketData = schema[*feed.SbeGoMarshaller]{feed.NewSbeGoMarshaller}

// books has the entries of all instruments, by id.
type books map[int64]feed.EntryChanged

type level struct{ Price, Quantity, Entries int64 }

func (b books) apply(item message) {
	var changed feed.EntryChanged
	if marketData.decode(item, &changed) {
		b[changed.EntryId] = changed
		if changed.Quantity == 0 {
			delete(b, changed.EntryId)
		}
	}
}

// top returns the ten best bids, then the ten best asks.
func (b books) top(instrumentId int32) (all []level) {
	for _, side := range []feed.SideEnum{feed.Side.BUY, feed.Side.SELL} {
		byPrice := map[int64]level{}
		for _, each := range b {
			if each.InstrumentId == instrumentId && each.Side == side {
				sum := byPrice[each.Price]
				byPrice[each.Price] = level{each.Price, sum.Quantity + each.Quantity, sum.Entries + 1}
			}
		}
		var levels []level
		for _, each := range byPrice {
			levels = append(levels, each)
		}
		sort.Slice(levels, func(i, j int) bool { return levels[i].Price > levels[j].Price == (side == feed.Side.BUY) })
		if len(levels) > 10 {
			levels = levels[:10]
		}
		all = append(all, levels...)
	}
	return all
}

func items(from []byte) (all []message) {
	for len(from) > 0 {
		end := 2 + int(le.Uint16(from))
		all, from = append(all, from[2:end]), from[end:]
	}
	return all
}

type publicFeed struct {
	link      *connection
	books     books
	packetSeq int64
	checksums int
}

// next applies one snapshot, update or heartbeat.
func (f *publicFeed) next() {
	isSnapshot := false
	for packet := (feed.FeedPacket{}); packet.Last != 1; {
		m := f.link.receive()
		if control.decode(m, &gateway.SnapshotBegin{}) {
			f.books, isSnapshot = books{}, true
			continue
		}
		marketData.expect(m, &packet)
		all := items(m[headerLength+m.blockLength():])
		if isSnapshot {
			f.packetSeq = packet.PacketSeq
		} else if len(all) > 0 {
			f.packetSeq++
		}
		require(packet.PacketSeq == f.packetSeq, "expected packet %d, got %d", f.packetSeq, packet.PacketSeq)
		for _, item := range all {
			f.books.apply(item)
			var stated feed.BookChecksum
			if marketData.decode(item, &stated) {
				sum := crc32.NewIEEE()
				check(binary.Write(sum, le, f.books.top(stated.InstrumentId)))
				require(int64(sum.Sum32()) == stated.Checksum, "wrong checksum in packet %d", f.packetSeq)
				f.checksums++
			}
		}
	}
}
