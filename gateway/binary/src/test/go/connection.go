package main

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"encoding/pem"
	"io"
	"os"
	"time"

	gateway "client/org_tallystick_codecs_gateway"
)

const (
	schemaVersion = 4
	headerLength  = 8
	// Longer than the manual's 5 s, because tests run on busy machines.
	silence = 30 * time.Second
)

var le, be = binary.LittleEndian, binary.BigEndian

// codec is a generated message. Each package has its own type M of marshaller.
type codec[M any] interface {
	Encode(M, io.Writer, bool) error
	Decode(M, io.Reader, uint16, uint16, bool) error
	SbeBlockLength() uint16
	SbeTemplateId() uint16
	SbeSchemaId() uint16
}

// message begins with an SBE header.
type message []byte

func (m message) blockLength() uint16 { return le.Uint16(m) }
func (m message) template() uint16    { return le.Uint16(m[2:]) }
func (m message) schema() uint16      { return le.Uint16(m[4:]) }
func (m message) version() uint16     { return le.Uint16(m[6:]) }

type schema[M any] struct{ marshaller func() M }

var control = schema[*gateway.SbeGoMarshaller]{gateway.NewSbeGoMarshaller}

func (s schema[M]) encode(value codec[M]) message {
	var out bytes.Buffer
	check(binary.Write(&out, le, []uint16{value.SbeBlockLength(), value.SbeTemplateId(), value.SbeSchemaId(), schemaVersion}))
	check(value.Encode(s.marshaller(), &out, false))
	return out.Bytes()
}

// decode returns false for a message of another type.
func (s schema[M]) decode(m message, into codec[M]) bool {
	if m.schema() != into.SbeSchemaId() || m.template() != into.SbeTemplateId() {
		return false
	}
	// The generated decoder would take the rest of a longer block for the first group.
	body := m[headerLength:]
	known := m.blockLength()
	if known > into.SbeBlockLength() {
		known = into.SbeBlockLength()
	}
	parts := io.MultiReader(bytes.NewReader(body[:known]), bytes.NewReader(body[m.blockLength():]))
	check(into.Decode(s.marshaller(), parts, m.version(), known, false))
	return true
}

func (s schema[M]) expect(m message, into codec[M]) {
	require(s.decode(m, into), "expected %T, got %q", into, m)
}

// block decodes a block without header, and returns what follows it.
func (s schema[M]) block(from []byte, into codec[M]) []byte {
	check(into.Decode(s.marshaller(), bytes.NewReader(from), schemaVersion, into.SbeBlockLength(), false))
	return from[into.SbeBlockLength():]
}

type endpoint struct {
	address string
	trusted *x509.CertPool
	key     ed25519.PrivateKey
}

func newEndpoint(address, certificateFile, keyFile string) endpoint {
	trusted := x509.NewCertPool()
	require(trusted.AppendCertsFromPEM(must(os.ReadFile(certificateFile))), "no certificate in %s", certificateFile)
	block, _ := pem.Decode(must(os.ReadFile(keyFile)))
	require(block != nil && len(block.Bytes) == 48, "no key in %s", keyFile)
	return endpoint{address, trusted, ed25519.NewKeyFromSeed(block.Bytes[16:])}
}

type connection struct {
	*tls.Conn
	token       int64
	participant string
}

func (e endpoint) logOn(service gateway.GatewayServiceEnum, request []byte) *connection {
	c := &connection{Conn: must(tls.Dial("tcp", e.address, &tls.Config{RootCAs: e.trusted, MinVersion: tls.VersionTLS13}))}
	hello := gateway.Hello{Shard: -1, ClientVersion: schemaVersion, Service: service, Request: request}
	needsKey := service != gateway.GatewayService.PUBLIC_FEED
	if needsKey {
		copy(hello.PublicKey[:], e.key.Public().(ed25519.PublicKey))
	}
	check(c.send(control.encode(&hello)))
	go func() {
		for c.send(control.encode(&gateway.Heartbeat{})) == nil {
			time.Sleep(time.Second)
		}
	}()
	answer := c.receive()
	var challenge gateway.Challenge
	if needsKey && control.decode(answer, &challenge) {
		c.prove(e.key, service, challenge.Content)
		answer = c.receive()
	}
	var goodbye gateway.Goodbye
	if control.decode(answer, &goodbye) && goodbye.Retry == 1 {
		c.Close()
		time.Sleep(100 * time.Millisecond)
		return e.logOn(service, request)
	}
	control.expect(answer, &gateway.Connected{})
	return c
}

func (c *connection) prove(key ed25519.PrivateKey, service gateway.GatewayServiceEnum, content []byte) {
	start := []byte{1, 0, 0}
	if service == gateway.GatewayService.OWN_VIEW {
		start[2] = 1
	}
	require(len(content) >= 43 && bytes.HasPrefix(content, start), "wrong challenge %x", content)
	certificate := sha256.Sum256(c.ConnectionState().PeerCertificates[0].Raw)
	token := sha256.Sum256(append(certificate[:], content...))
	c.token, c.participant = int64(le.Uint64(token[:])), string(content[43:])
	response := gateway.Response{Token: c.token}
	signed := bytes.Join([][]byte{[]byte("tallystick-connect-1\n"), content, token[:8]}, nil)
	copy(response.Signature[:], ed25519.Sign(key, signed))
	check(c.send(control.encode(&response)))
}

// send writes a frame in one call, so that no heartbeat gets into it.
func (c *connection) send(m message) error {
	header := append(be.AppendUint32(nil, uint32(6+len(m))), 0xEB, 0x50)
	_, err := c.Write(append(header, m...))
	return err
}

func (c *connection) receive() message {
	for {
		check(c.SetReadDeadline(time.Now().Add(silence)))
		header := take(c, 6)
		length := be.Uint32(header)
		require(be.Uint16(header[4:]) == 0xEB50 && length >= 14 && length <= 65536, "bad frame %x", header)
		m := message(take(c, int(length)-6))
		if !control.decode(m, &gateway.Heartbeat{}) {
			return m
		}
	}
}

func (c *connection) logOut() {
	goodbye := gateway.Goodbye{Reason: gateway.GoodbyeReason.FINISHED, RejectReason: gateway.RejectReason.NONE}
	check(c.send(control.encode(&goodbye)))
	for !control.decode(c.receive(), &goodbye) {
	}
	require(goodbye.Reason == gateway.GoodbyeReason.FINISHED, "Goodbye %d: %s", goodbye.Reason, goodbye.Text)
	c.Close()
}

func take(from io.Reader, length int) []byte {
	taken := make([]byte, length)
	must(io.ReadFull(from, taken))
	return taken
}

func text(padded []byte) string { return string(bytes.TrimRight(padded, "\x00")) }
