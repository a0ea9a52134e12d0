// A test client that follows docs/reference/protocol.md, with only the standard library and generated codecs.
// It trades ABC, prints what it sees, and panics at anything unexpected, an election included.
package main

import (
	"fmt"
	"os"
	"reflect"
	"time"

	entry "client/org_tallystick_codecs_entry"
	gateway "client/org_tallystick_codecs_gateway"
)

type trader struct {
	session
	accountId, instrumentId int32
}

func main() {
	require(len(os.Args) == 4, "usage: client HOST:PORT CERTIFICATE KEY")
	time.AfterFunc(time.Minute, func() { panic("timed out") })
	at := newEndpoint(os.Args[1], os.Args[2], os.Args[3])
	var t trader
	t.attach(at)
	view := follow(at, t.findIds(), 1)
	before := view.lastReportSeq
	require(int64(len(view.past)) == before, "%d of %d past reports", len(view.past), before)
	public := publicFeed{link: at.logOn(gateway.GatewayService.PUBLIC_FEED, nil)}
	public.next()

	reports, eventSeq := t.trade(at)
	for _, each := range describe(reports) {
		fmt.Println(each)
	}
	for view.eventSeq < eventSeq {
		view.next()
	}
	for !reflect.DeepEqual(public.books, view.books) {
		public.next()
	}
	require(public.checksums > 0, "no checksum")
	fmt.Println("book", public.books.top(t.instrumentId))

	resumed := follow(at, eventSeq, before+1)
	requireEqual(resumed.books, view.books)
	requireEqual(resumed.lastReportSeq, view.lastReportSeq)
	requireEqual(describe(resumed.past), describe(reports))
	requireEqual(describe(history(at, eventSeq, 101)), describe(reports[:2]))
	fmt.Println("drop copy", reportSeq(resumed.past[0]), "to", view.lastReportSeq)

	t.end()
	for _, each := range []*connection{public.link, view.link, resumed.link} {
		each.logOut()
	}
}

func (t *trader) findIds() (eventSeq int64) {
	accounts, end := t.list(entry.ListKind.ACCOUNTS)
	for _, m := range accounts {
		var account entry.ListedAccount
		if orderEntry.decode(m, &account) && account.ParticipantId == end.ParticipantId {
			t.accountId = account.AccountId
			fmt.Println(t.link.participant, "has account", t.accountId)
		}
	}
	instruments, end := t.list(entry.ListKind.INSTRUMENTS)
	for _, m := range instruments {
		var instrument entry.ListedInstrument
		if orderEntry.decode(m, &instrument) && text(instrument.Symbol[:]) == "ABC" {
			t.instrumentId = instrument.InstrumentId
			fmt.Println("ABC is instrument", t.instrumentId, "with", instrument.PriceDecimals, "decimals")
		}
	}
	return end.EventSeq
}

func (t *trader) trade(at endpoint) (reports []message, eventSeq int64) {
	// The connection is lost with one order's reports unread, and another order unsent.
	check(t.link.send(t.buy(101, 100, 10_05)))
	t.link.receive()
	t.buy(102, 20, 9_98)
	t.link.Close()
	t.attach(at)

	check(t.link.send(pack(t.cancel(102), t.buy(103, 0, 10_00), t.buyIceberg(104), t.buyIceberg(105, 7))))
	reports, end := t.list(entry.ListKind.NOTHING)
	return reports, end.EventSeq
}

func (t *trader) buy(clOrdId, quantity, price int64) message {
	order := entry.NewOrderSingle{
		AccountId: t.accountId, InstrumentId: t.instrumentId, ClOrdId: clOrdId, OrderQty: quantity,
		Side: entry.Side.BUY, OrdType: entry.OrdType.LIMIT, TimeInForce: entry.TimeInForce.DAY,
	}
	entry.NewOrderSingleInit(&order)
	order.Price = price
	return t.number(&order, &order.Header)
}

func (t *trader) buyIceberg(clOrdId int64, algoIds ...int64) message {
	request := entry.NewOrderExtended{AccountId: t.accountId, Order: entry.OrderEntry{
		InstrumentId: t.instrumentId, ClOrdId: clOrdId, OrderQty: 50,
		Side: entry.Side.BUY, OrdType: entry.OrdType.LIMIT, TimeInForce: entry.TimeInForce.DAY,
		TrailUnit: entry.TrailUnit.NullValue, PegType: entry.PegType.NullValue,
		SelfTradePrevention: entry.SelfTradePrevention.NullValue,
	}}
	entry.OrderEntryInit(&request.Order)
	request.Order.Price, request.Order.DisplayQty = 10_00, 10
	for _, id := range algoIds {
		term := entry.TaggedTerm{Tag: entry.OrderField.ALGO_ID, Value: id}
		request.TaggedTerms = append(request.TaggedTerms, entry.NewOrderExtendedTaggedTerms{Term: term})
	}
	return t.number(&request, &request.Header)
}

func (t *trader) cancel(clOrdId int64) message {
	request := entry.OrderCancelRequest{AccountId: t.accountId, InstrumentId: t.instrumentId}
	entry.OrderCancelRequestInit(&request)
	request.OrigClOrdId = clOrdId
	return t.number(&request, &request.Header)
}

func describe(reports []message) (lines []string) {
	for _, m := range reports {
		var report entry.ExecutionReport
		orderEntry.expect(m, &report)
		line := fmt.Sprintf("version %d, block %d: order %d, execType %c, leaves %d",
			m.version(), m.blockLength(), report.ClOrdId, report.ExecType, report.LeavesQty)
		if report.ExecType == entry.ExecType.TRADE {
			line += fmt.Sprintf(", %d at %d, fee %d", report.LastQty, report.LastPx, report.Fee)
		}
		if report.TermsInActingVersion(m.version()) && report.Terms.DisplayQty != report.Terms.DisplayQtyNullValue() {
			line += fmt.Sprint(", displays ", report.Terms.DisplayQty)
		}
		for _, each := range report.TaggedTerms {
			line += fmt.Sprint(", tagged ", each.Term.Value)
		}
		lines = append(lines, line)
	}
	return lines
}

func require(condition bool, format string, values ...any) {
	if !condition {
		panic(fmt.Sprintf(format, values...))
	}
}

func requireEqual(a, b any) { require(reflect.DeepEqual(a, b), "%v differs from %v", a, b) }

func check(err error) { require(err == nil, "%v", err) }

func must[T any](value T, err error) T {
	check(err)
	return value
}
