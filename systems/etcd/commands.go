package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"labrys/gateway"
)

const triggerTimeout = time.Second

func (a *admin) defragment(ctx context.Context, _ []string) (string, error) {
	_, err := a.maintenance().Defragment(ctx, &pb.DefragmentRequest{})
	return "", err
}

// compact discards the history before the current revision.
func (a *admin) compact(ctx context.Context, _ []string) (string, error) {
	revision, err := a.revision(ctx)
	if err == nil {
		_, err = a.client.Compact(ctx, revision)
	}
	if errors.Is(err, rpctypes.ErrCompacted) {
		return "", nil
	}
	return "", err
}

// failpoint sets a failpoint to a term of gofail, such as "panic", "sleep(100)" or "off".
func (a *admin) failpoint(ctx context.Context, args []string) (string, error) {
	name, term := args[0], args[1]
	_, err := a.exchange(ctx, http.MethodPut, a.gofail+"/"+name, term)
	if term == "off" && errors.As(err, new(refusal)) {
		return "", nil // This release has no such failpoint.
	}
	if term == "off" || err != nil {
		return "", err
	}
	// Clients never reach these failpoints. The requests that do are expected to fail.
	ctx, cancel := context.WithTimeout(ctx, triggerTimeout)
	defer cancel()
	switch {
	case strings.HasPrefix(name, "defrag"):
		_, _ = a.defragment(ctx, nil)
	case strings.HasPrefix(name, "compact"):
		_, _ = a.compact(ctx, nil)
	}
	return "", nil
}

// downgrade enables the downgrade to a release, and succeeds once that can open this node's data.
func (a *admin) downgrade(ctx context.Context, args []string) (string, error) {
	err := a.requireFormat(ctx, args[0])
	if err != nil {
		_, errEnable := a.client.Downgrade(ctx, clientv3.DowngradeEnable, minor(args[0]))
		err = errors.Join(err, errEnable)
	}
	return "", err
}

// requireClusterVersion succeeds once an upgrade or downgrade to a release is complete.
func (a *admin) requireClusterVersion(ctx context.Context, args []string) (string, error) {
	status, err := a.maintenance().Status(ctx, &pb.StatusRequest{})
	if status.GetDowngradeInfo().GetEnabled() {
		err = errors.New("the downgrade is still enabled")
	}
	return "", gateway.Fail(errors.Join(err, a.requireFormat(ctx, args[0])))
}

// requireFormat checks that the protocol of the cluster and the node's data are those of a release.
func (a *admin) requireFormat(ctx context.Context, release string) error {
	var current versions
	if err := a.fetch(ctx, "/version", &current); err != nil {
		return err
	}
	// The storage has had a version since 3.6.
	if minor(current.Cluster) != minor(release) || current.Storage != "" && minor(current.Storage) != minor(release) {
		return fmt.Errorf("the cluster has version %q, and the storage %q", current.Cluster, current.Storage)
	}
	return nil
}

// minor returns "3.6" for "3.6.18".
func minor(version string) string {
	parts := strings.Split(version, ".")
	return strings.Join(parts[:min(2, len(parts))], ".")
}

// A refusal is the body of an HTTP response with the status 400.
type refusal string

func (r refusal) Error() string { return string(r) }

func (a *admin) exchange(ctx context.Context, method, url, text string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(text))
	if err != nil {
		return nil, err
	}
	response, err := a.web.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	switch {
	case response.StatusCode == http.StatusBadRequest:
		return nil, gateway.Fail(refusal(body))
	case response.StatusCode >= http.StatusMultipleChoices:
		return nil, errors.New(response.Status)
	}
	return body, err
}
