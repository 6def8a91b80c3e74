package gateway

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
)

// An HTTP client sends requests to one node.
type HTTP struct {
	Header http.Header
	client http.Client
	origin string
}

// NewHTTP returns a client of the node at an address, with the configuration of [TLS].
func NewHTTP(address string) (*HTTP, error) {
	config, err := TLS()
	origin := "http://" + address
	if config != nil {
		origin = "https://" + address
	}
	transport := &http.Transport{TLSClientConfig: config, MaxIdleConnsPerHost: 32, DisableCompression: true}
	return &HTTP{Header: http.Header{}, client: http.Client{Transport: transport}, origin: origin}, err
}

// Send returns the status code and the trimmed body of a response. Only a GET is ever repeated
// after a part of it was written, so a failure to connect means that the request had no effect.
func (h *HTTP) Send(ctx context.Context, method, path, body string) (int, string, error) {
	request, err := http.NewRequestWithContext(ctx, method, h.origin+path, strings.NewReader(body))
	if err != nil {
		return 0, "", Fail(err)
	}
	request.Header = h.Header
	response, err := h.client.Do(request)
	if cause := new(net.OpError); errors.As(err, &cause) && cause.Op == "dial" {
		return 0, "", NotLeader("not connected")
	} else if err != nil {
		return 0, "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	return response.StatusCode, strings.TrimSpace(string(text)), err
}

// NotLeader returns a [Fail] after which the client tries another node.
func NotLeader(reason string) error {
	return Fail(fmt.Errorf("not-leader: %s", reason))
}
