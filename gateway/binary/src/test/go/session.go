package main

import (
	"bytes"
	"math/bits"
	"time"

	entry "client/org_tallystick_codecs_entry"
	gateway "client/org_tallystick_codecs_gateway"
)

var orderEntry = schema[*entry.SbeGoMarshaller]{entry.NewSbeGoMarshaller}

type session struct {
	link                         *connection
	id                           int32
	token                        int64
	nextClientSeq, nextReportSeq int64
	sent                         map[int64]message
}

// attach logs on, and continues where the last connection ended.
func (s *session) attach(at endpoint) {
	s.link = at.logOn(gateway.GatewayService.ORDERS, nil)
	attachId := time.Now().UnixNano()
	s.token = s.link.token ^ attachId
	negotiate := entry.Negotiate{AttachId: attachId, Token: s.token}
	copy(negotiate.Participant[:], s.link.participant)
	copy(negotiate.Session[:], "go")
	check(s.link.send(orderEntry.encode(&negotiate)))
	var response entry.NegotiationResponse
	orderEntry.expect(s.link.receive(), &response)
	if s.id == 0 {
		s.id, s.nextReportSeq, s.sent = response.SessionId, response.NextReportSeq, map[int64]message{}
	}
	require(s.id == response.SessionId && len(response.Restores) == 0, "another session or generation")
	check(s.link.send(orderEntry.encode(&entry.Establish{
		AttachId: attachId, Token: s.token, SessionId: s.id,
		NextReportSeq: s.nextReportSeq, CancelOnDisconnect: entry.CancelOnDisconnect.NEVER,
	})))
	var ack entry.EstablishmentAck
	orderEntry.expect(s.link.receive(), &ack)
	for s.nextClientSeq = ack.NextClientSeq; s.sent[s.nextClientSeq] != nil; s.nextClientSeq++ {
		command := s.sent[s.nextClientSeq]
		le.PutUint64(command[headerLength:], uint64(s.token))
		check(s.link.send(command))
	}
}

// number gives a command the next number, and keeps it for a resend.
func (s *session) number(command codec[*entry.SbeGoMarshaller], header *entry.CommandHeader) message {
	entry.CommandHeaderInit(header)
	header.Token, header.SessionId, header.ClientSeq = s.token, s.id, s.nextClientSeq
	s.nextClientSeq++
	s.sent[header.ClientSeq] = orderEntry.encode(command)
	return s.sent[header.ClientSeq]
}

// reports returns those of the next frame.
func (s *session) reports() []message {
	all := unpack(s.link.receive())
	for _, m := range all {
		require(m.template() >= 60 && reportSeq(m) == s.nextReportSeq, "expected report %d, got %x", s.nextReportSeq, m)
		s.nextReportSeq++
	}
	return all
}

func reportSeq(report message) int64 { return int64(le.Uint64(report[headerLength:])) }

// list returns all reports up to the end of a list.
func (s *session) list(kind entry.ListKindEnum) (all []message, end entry.ListEnd) {
	for end.LastPage != 1 {
		request := entry.ListRequest{List: kind, Cursor: end.Cursor}
		entry.ListRequestInit(&request)
		check(s.link.send(s.number(&request, &request.Header)))
		for end.Header.ClientSeq != request.Header.ClientSeq {
			for _, m := range s.reports() {
				if !orderEntry.decode(m, &end) {
					all = append(all, m)
				}
			}
		}
	}
	return all, end
}

func (s *session) end() {
	terminate := entry.Terminate{Token: s.token, SessionId: s.id, Reason: entry.TerminationReason.FINISHED}
	check(s.link.send(orderEntry.encode(&terminate)))
	orderEntry.expect(s.link.receive(), &terminate)
	s.link.logOut()
}

// pack makes a bundle whose messages have no base.
func pack(commands ...message) message {
	bundle := orderEntry.encode(&entry.Bundle{Count: uint8(len(commands))})
	le.PutUint16(bundle[6:], 2)
	for _, m := range commands {
		bundle = le.AppendUint16(bundle, uint16(len(m)))
		for at := 0; at < len(m); at += 16 {
			a, b := packWord(word(m, at)), packWord(word(m, at+8))
			bundle = append(append(append(bundle, byte(len(a)|len(b)<<4)), a...), b...)
		}
	}
	return bundle
}

func packWord(value uint64) []byte {
	return bytes.TrimRight(le.AppendUint64(nil, bits.RotateLeft64(value, 1)), "\x00")
}

func unpack(m message) (all []message) {
	var bundle entry.Bundle
	if !orderEntry.decode(m, &bundle) {
		return []message{m}
	}
	in := bytes.NewReader(m[headerLength+1:])
	var bases [][]byte
	for i := 0; i < int(bundle.Count); i++ {
		prefix := int(le.Uint16(take(in, 2)))
		length, back := prefix&0x7FF, prefix>>11
		var base, chunks []byte
		if back > 0 {
			base = bases[i-back]
		}
		for len(chunks) < length {
			sizes := int(take(in, 1)[0])
			for _, size := range []int{sizes & 15, sizes >> 4} {
				chunks = le.AppendUint64(chunks, bits.RotateLeft64(word(take(in, size), 0), -1)^word(base, len(chunks)))
			}
		}
		bases, all = append(bases, chunks), append(all, chunks[:length])
	}
	return all
}

// word reads zeros beyond the end.
func word(from []byte, at int) uint64 {
	var padded [8]byte
	if at < len(from) {
		copy(padded[:], from[at:])
	}
	return le.Uint64(padded[:])
}
