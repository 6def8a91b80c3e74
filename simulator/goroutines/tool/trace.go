package main

import (
	"go/ast"
	"go/token"
	"go/types"
)

// trace adds the calls that record who holds each mutex, and which statement sends on a channel.
// It must precede instrument, so that no delay separates a send from its record.
func (w *workspace) trace(s *source) {
	ast.Inspect(s.tree, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.BlockStmt:
			w.traceAll(s, node.List)
		case *ast.CaseClause:
			w.traceAll(s, node.Body)
		case *ast.CommClause:
			w.traceSend(s, node.Comm, node.Colon+1)
			w.traceAll(s, node.Body)
		}
		return true
	})
}

func (w *workspace) traceAll(s *source, statements []ast.Stmt) {
	for _, statement := range statements {
		w.traceSend(s, statement, statement.End())
		receiver, method := methodCall(statement)
		name, isName := receiver.(*ast.Ident)
		// An unresolved name may be that of a package.
		if method != "Lock" && method != "RLock" && method != "Wait" || !isVariable(receiver) || isName && name.Obj == nil {
			continue
		}
		if method != "Wait" {
			s.insert(statement.Pos(), "labryshook.Locking(&%s);", types.ExprString(receiver))
		}
		s.insert(statement.End(), ";labryshook.Locked(%d, &%s, %t)", w.site(s, statement), types.ExprString(receiver), method != "RLock")
	}
}

func (w *workspace) traceSend(s *source, statement ast.Stmt, after token.Pos) {
	if send, isSend := statement.(*ast.SendStmt); isSend && isVariable(send.Chan) {
		s.insert(after, ";labryshook.Sent(%d, %s);", w.site(s, send), types.ExprString(send.Chan))
	}
}

// isVariable returns whether an expression such as rf.mu is addressable, and safe to evaluate again.
func isVariable(expression ast.Expr) bool {
	if selector, isSelector := expression.(*ast.SelectorExpr); isSelector {
		return isVariable(selector.X)
	}
	_, isName := expression.(*ast.Ident)
	return isName
}
