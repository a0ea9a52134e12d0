package main

import (
	"bytes"
	"hash/crc32"
	"sort"

	events "client/org_tallystick_codecs_events"
	feed "client/org_tallystick_codecs_feed"
	gateway "client/org_tallystick_codecs_gateway"
)

var event = schema[*events.SbeGoMarshaller]{events.NewSbeGoMarshaller}

const anotherAccount = -1

type ownView struct {
	link                    *connection
	stream                  bytes.Buffer
	books                   books
	eventSeq, lastReportSeq int64
	past                    []message
}

func newRequest(kind feed.ReaderRequestKindEnum, leastSeq int64) *feed.ReaderRequest {
	request := &feed.ReaderRequest{Kind: kind, LeastSeq: leastSeq, GreatestSeq: schemaVersion}
	feed.ReaderRequestInit(request)
	return request
}

func ask(at endpoint, request *feed.ReaderRequest) *ownView {
	return &ownView{link: at.logOn(gateway.GatewayService.OWN_VIEW, marketData.encode(request)[headerLength:])}
}

// follow reads the state, and the drop copy from a number.
func follow(at endpoint, leastSeq, fromReportSeq int64) *ownView {
	request := newRequest(feed.ReaderRequestKind.FOLLOW, leastSeq)
	request.FromSeq, request.FromReportSeq = 1, fromReportSeq
	v := ask(at, request)
	for v.next() != feed.ReaderFrame.END {
	}
	return v
}

func history(at endpoint, leastSeq, clOrdId int64) []message {
	request := newRequest(feed.ReaderRequestKind.ORDER, leastSeq)
	request.ClOrdId = clOrdId
	v := ask(at, request)
	defer v.link.Close()
	for v.next() != feed.ReaderFrame.PAST {
	}
	return v.past
}

func (v *ownView) Read(into []byte) (int, error) {
	for v.stream.Len() == 0 {
		var data gateway.ViewData
		control.expect(v.link.receive(), &data)
		v.stream.Write(data.Content)
	}
	return v.stream.Read(into)
}

// next applies one reader frame.
func (v *ownView) next() feed.ReaderFrameEnum {
	var prefix feed.ReaderPrefix
	marketData.block(take(v, 5), &prefix)
	content := take(v, int(prefix.Length))
	switch prefix.Kind {
	case feed.ReaderFrame.STATE:
		v.load(content)
	case feed.ReaderFrame.PAST:
		v.past = append(v.past, records(content)...)
	case feed.ReaderFrame.TRANSACTION:
		var transaction feed.OwnTransaction
		rest := marketData.block(content, &transaction)
		for _, m := range records(rest[:transaction.RecordsLength]) {
			v.lastReportSeq += reportCount(m)
		}
		for _, item := range items(rest[transaction.RecordsLength:]) {
			v.books.apply(item)
		}
		v.eventSeq = transaction.LastSeq
	default:
		require(len(content) == 0, "reader frame %d: %q", prefix.Kind, content)
	}
	return prefix.Kind
}

func records(from []byte) (all []message) {
	for len(from) > 0 {
		var record feed.OwnRecord
		marketData.block(from, &record)
		all, from = append(all, from[record.SbeBlockLength():record.Length]), from[record.Length:]
	}
	return all
}

// reportCount returns how many drop copy numbers an event takes.
func reportCount(m message) int64 {
	var trade events.Trade
	var bust events.TradeBusted
	var ended events.MassCancelEnded
	switch {
	case event.decode(m, &trade):
		return count(trade.Buy.AccountId != anotherAccount, trade.Sell.AccountId != anotherAccount)
	case event.decode(m, &bust):
		return count(bust.BuyAccountId != anotherAccount, bust.SellAccountId != anotherAccount)
	case event.decode(m, &ended):
		return count(ended.Reason == events.CancelReason.MASS_CANCEL)
	}
	isOfOrder, isOfAlert := m.template() >= 10 && m.template() <= 19, m.template() >= 110 && m.template() <= 112
	return count(isOfOrder, isOfAlert)
}

func count(conditions ...bool) (met int64) {
	for _, each := range conditions {
		if each {
			met++
		}
	}
	return met
}

type savedState struct{ *bytes.Buffer }

func (s savedState) int64() int64  { return int64(be.Uint64(s.Next(8))) }
func (s savedState) count() int    { return int(be.Uint32(s.Next(4))) }
func (s savedState) bytes() []byte { return s.Next(s.count()) }

// load takes the books and the drop copy number from a snapshot.
func (v *ownView) load(content []byte) {
	end := len(content) - 4
	in := savedState{bytes.NewBuffer(content)}
	require(string(in.Next(8)) == "TSFEED02" && crc32.ChecksumIEEE(content[:end]) == be.Uint32(content[end:]), "bad state")
	v.books, v.eventSeq = books{}, in.int64()
	in.Next(5 * 8) // runningHash to viewer
	var instruments []events.InstrumentDefined
	for left := in.count(); left > 0; left-- {
		var defined events.InstrumentDefined
		if event.decode(in.bytes(), &defined) {
			instruments = append(instruments, defined)
		}
	}
	sort.Slice(instruments, func(i, j int) bool { return text(instruments[i].Symbol[:]) < text(instruments[j].Symbol[:]) })
	require(in.count() == len(instruments), "not one book for each instrument")
	for _, instrument := range instruments {
		for left := in.count(); left > 0; left-- {
			v.loadOrder(in, instrument.InstrumentId)
		}
		in.Next(2 + 6*8 + 2*32)                   // phase to tradedNotional
		in.Next(in.count() * (4*8 + 1 + 2*4 + 1)) // recentTrades
	}
	in.Next(in.count() * (2*4 + 4*32)) // positions
	for left := in.count(); left > 0; left-- {
		_, v.lastReportSeq = in.int64(), in.int64()
	}
}

func (v *ownView) loadOrder(in savedState, instrumentId int32) {
	order := feed.EntryChanged{InstrumentId: instrumentId}
	in.Next(2 * 8) // orderId, clOrdId
	order.Price, _, order.Quantity = in.int64(), in.int64(), in.int64()
	in.Next(8 + 2*4) // cumQty to sessionId
	small := in.Next(5)
	order.Side = feed.SideEnum(small[1])
	parts, terms := small[4], events.OrderTerms{Standing: events.Standing.ACTIVE}
	if parts > 0 {
		check(terms.Decode(event.marshaller(), in, schemaVersion))
	}
	if parts == 2 {
		in.bytes()
	}
	order.EntryId = in.int64()
	if terms.Standing == events.Standing.ACTIVE {
		v.books[order.EntryId] = order
	}
}
