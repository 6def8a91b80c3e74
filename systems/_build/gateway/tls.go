package gateway

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
)

// TLS returns the configuration that Labrys has passed in the environment, or nil if the cluster
// does not use TLS.
func TLS() (*tls.Config, error) {
	if os.Getenv("LABRYS_TLS") == "" {
		return nil, nil
	}
	config := &tls.Config{ServerName: os.Getenv("LABRYS_TLS_SERVER_NAME")}
	if file := os.Getenv("LABRYS_TLS_CA"); file != "" {
		pem, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("%s has no certificate", file)
		}
	}
	if file := os.Getenv("LABRYS_TLS_CERT"); file != "" {
		certificate, err := tls.LoadX509KeyPair(file, os.Getenv("LABRYS_TLS_KEY"))
		if err != nil {
			return nil, err
		}
		config.Certificates = []tls.Certificate{certificate}
	}
	return config, nil
}
