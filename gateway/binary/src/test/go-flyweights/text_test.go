// Checks the text setters of the flyweights that the manual's commands generate.
package flyweights

import (
	"strings"
	"testing"

	entry "client/org_tallystick_codecs_entry"
)

func change() *entry.OrderChangeRequest {
	buffer := make([]byte, 1024)
	var request entry.OrderChangeRequest
	request.WrapForEncode(buffer, 0, uint64(len(buffer)))
	return &request
}

func TestShorterTextReplacesAllOfTheOldText(t *testing.T) {
	request := change().SetOrigClOrdText("order-10").SetOrigClOrdText("order-2")
	if text := request.GetOrigClOrdTextAsString(); text != "order-2" {
		t.Fatalf("the request names %q", text)
	}
}

func TestLongTextDoesNotReachTheNextField(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Fatal("a field of 36 characters took 37")
		}
	}()
	change().SetOrigClOrdText(strings.Repeat("x", 37))
}
