//go:build shared

package main

import "labrys.invalid/labrys/labrys-go/shared"

func init() { shared.Export(features, start) }
